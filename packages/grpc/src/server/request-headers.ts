import type { Field } from '../hpack/static-table.js';
import { ENTRY_OVERHEAD_BYTES } from '../hpack/table.js';
import type { Method } from '../method.js';
import { decodeBinary, parseTimeout, type Status, StatusCode } from '../status.js';

/** A response without calling a handler. */
export interface RejectedRequest extends Status {
  readonly httpStatus: number;
}

/** Parsed request headers. Shared by requests with identical header blocks. */
export interface RequestHead {
  readonly path: string;
  /** Whether the content type is gRPC. */
  readonly isGrpc: boolean;
  /** `undefined` if the path is unknown or the request is rejected. */
  readonly method: Method | undefined;
  readonly fields: readonly Field[];
  /** Size by the rules of SETTINGS_MAX_HEADER_LIST_SIZE. */
  readonly listBytes: number;
  /** Infinity if there is none. */
  readonly timeoutMs: number;
  /** Compression of messages with the compressed flag; '' if not specified. */
  readonly encoding: string;
  /** `proto` of `application/grpc+proto`, which the response repeats; '' if there is none, or an unusual one. */
  readonly contentSubtype: string;
  /** `undefined` for gRPC, whose messages have their own lengths. */
  readonly contentLength: number | undefined;
  readonly rejection: RejectedRequest | undefined;
}

/** Fields of HTTP/1 connections, which HTTP/2 forbids, as it does `connection`. @see RFC 9113 §8.2.2 */
const CONNECTION_FIELDS: ReadonlySet<string> = new Set([
  'proxy-connection',
  'keep-alive',
  'transfer-encoding',
  'upgrade',
]);
/** A shorter timeout has passed before a handler could run, so the call must not be executed. */
const MIN_TIMEOUT_MS = 0.01;
/** Supported compressions; '' if not specified. */
const ENCODINGS: ReadonlySet<string> = new Set(['', 'identity', 'gzip']);
const CONTENT_SUBTYPE = /^application\/grpc\+([\w.-]{1,32})$/;
const PSEUDO: ReadonlySet<string> = new Set([':method', ':path', ':scheme', ':authority']);
const NAME = /^:?[!#$%&'*+\-.^_`|~0-9a-z]+$/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these characters are forbidden in values
const BAD_VALUE = /[\x00\r\n]/;

/**
 * gRPC requests are checked only as strictly as by gRPC for Go, so that every client of etcd is served.
 * @returns `undefined` if malformed by RFC 9113 §8.1.1
 */
export function parseRequestHeaders(
  fields: readonly Field[],
  methods: ReadonlyMap<string, Method>,
): RequestHead | undefined {
  const pseudo = new Map<string, string>();
  let regular = false;
  let rejection: RejectedRequest | undefined;
  let contentType: string | undefined;
  let timeoutMs = Number.POSITIVE_INFINITY;
  let encoding = '';
  let contentLength: number | undefined;
  let listBytes = 0;
  let isValidHttp = true;
  for (const { name, value } of fields) {
    listBytes += name.length + value.length + ENTRY_OVERHEAD_BYTES;
    if (!NAME.test(name) || BAD_VALUE.test(value)) return undefined;
    if (name.startsWith(':')) {
      if (regular || !PSEUDO.has(name) || pseudo.has(name)) return undefined;
      pseudo.set(name, value);
      continue;
    }
    regular = true;
    if (name === 'connection') return undefined;
    if (CONNECTION_FIELDS.has(name) || (name === 'te' && value !== 'trailers')) isValidHttp = false;
    if (name === 'content-type') contentType ??= value;
    else if (name === 'grpc-encoding') encoding ||= value;
    else if (name === 'content-length') {
      if (!/^\d{1,15}$/.test(value) || (contentLength ?? Number(value)) !== Number(value)) isValidHttp = false;
      contentLength = Number(value);
    } else if (name === 'grpc-timeout') {
      const parsed = parseTimeout(value);
      if (typeof parsed === 'number') timeoutMs = Math.min(timeoutMs, parsed);
      else rejection ??= reject(400, StatusCode.Internal, `malformed grpc-timeout: ${parsed}`);
    } else if (name.endsWith('-bin') && decodeBinary(value) === undefined) {
      const what = `malformed binary metadata ${JSON.stringify(value)} in header ${JSON.stringify(name)}`;
      const at = value.search(/[^A-Za-z0-9+/]/);
      const why = `illegal base64 data at input byte ${at < 0 ? value.length : at}`;
      rejection ??= reject(400, StatusCode.Internal, `${what}: ${why}`);
    }
  }
  const path = pseudo.get(':path') ?? '';
  const httpMethod = pseudo.get(':method') ?? '';
  const grpc = isGrpcContentType(contentType);
  if (!grpc && !(isValidHttp && path && httpMethod && pseudo.get(':scheme'))) return undefined;
  if (!grpc) {
    const text = `invalid gRPC request content-type ${JSON.stringify(contentType ?? '')}`;
    rejection = reject(415, StatusCode.InvalidArgument, text);
  } else if (httpMethod !== 'POST') {
    const text = `Received a HEADERS frame with :method ${JSON.stringify(httpMethod)} which should be POST`;
    rejection = reject(405, StatusCode.Internal, text);
  } else if (timeoutMs < MIN_TIMEOUT_MS)
    rejection ??= reject(200, StatusCode.DeadlineExceeded, 'context deadline exceeded');
  if (rejection === undefined && !ENCODINGS.has(encoding) && methods.has(path)) {
    const details = `grpc: Decompressor is not installed for grpc-encoding ${JSON.stringify(encoding)}`;
    rejection = reject(200, StatusCode.Unimplemented, details);
  }
  return {
    path,
    isGrpc: grpc,
    method: rejection === undefined ? methods.get(path) : undefined,
    fields,
    listBytes,
    timeoutMs,
    encoding,
    contentSubtype: CONTENT_SUBTYPE.exec(contentType ?? '')?.[1]?.toLowerCase() ?? '',
    contentLength: grpc ? undefined : contentLength,
    rejection,
  };
}

/**
 * A short way to the result of {@link parseRequestHeaders}. Fields are compared as objects, which the HPACK table
 * returns again: a comparison of their text would take longer the more of a guessed token is right.
 * @returns `undefined` unless the fields are those of `known`, except for the values of valid timeouts
 */
export function withOtherTimeout(known: RequestHead, fields: readonly Field[]): RequestHead | undefined {
  if (known.rejection !== undefined || known.fields.length !== fields.length) return undefined;
  let { listBytes } = known;
  let timeoutMs = Number.POSITIVE_INFINITY;
  for (let i = 0; i < fields.length; i++) {
    const field = fields[i]!;
    const before = known.fields[i]!;
    if (before.name !== 'grpc-timeout') {
      if (field !== before) return undefined;
      continue;
    }
    const parsed = field.name === before.name && parseTimeout(field.value);
    if (typeof parsed !== 'number' || parsed < MIN_TIMEOUT_MS) return undefined;
    timeoutMs = Math.min(timeoutMs, parsed);
    listBytes += field.value.length - before.value.length;
  }
  return { ...known, fields, listBytes, timeoutMs };
}

/** @see CallInfo.metadata */
export function metadataOf(head: RequestHead, name: string): string | undefined {
  for (const field of head.fields) {
    if (field.name === name) return name.endsWith('-bin') ? decodeBinary(field.value) : field.value;
  }
  return undefined;
}

function isGrpcContentType(contentType: string | undefined): boolean {
  return contentType !== undefined && /^application\/grpc(?:$|[+;])/.test(contentType);
}

function reject(httpStatus: number, code: number, details: string): RejectedRequest {
  return { httpStatus, code, details };
}
