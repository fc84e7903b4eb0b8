import type { Field } from '../hpack/static-table.js';
import { decodeMessage, type Status, StatusCode } from '../status.js';

/** Parsed response headers, trailers, or both. Shared by responses with identical header blocks. */
export interface ResponseHead {
  /** 0 in trailers. */
  readonly httpStatus: number;
  /** Whether the content type is gRPC. */
  readonly isGrpc: boolean;
  /** Compression of messages with the compressed flag; '' if not specified. */
  readonly encoding: string;
  readonly status: Status | undefined;
}

/** For responses without a gRPC status. @see gRPC, "HTTP to gRPC Status Code Mapping" */
const GRPC_STATUS_OF_HTTP: ReadonlyMap<number, number> = new Map([
  [400, StatusCode.Internal],
  [401, StatusCode.Unauthenticated],
  [403, StatusCode.PermissionDenied],
  [404, StatusCode.Unimplemented],
  [429, StatusCode.Unavailable],
  [502, StatusCode.Unavailable],
  [503, StatusCode.Unavailable],
  [504, StatusCode.Unavailable],
]);

/** @returns `undefined` if malformed */
export function readResponseHead(fields: readonly Field[]): ResponseHead | undefined {
  let httpStatus = 0;
  let grpc = false;
  let encoding = '';
  let code: number | undefined;
  let details = '';
  let trailers: Status['trailers'];
  for (const { name, value } of fields) {
    switch (name) {
      case ':status':
        if (!/^[1-5]\d\d$/.test(value)) return undefined;
        httpStatus = Number(value);
        break;
      case 'content-type':
        grpc = /^application\/grpc(?:$|[+;])/.test(value);
        break;
      case 'grpc-encoding':
        encoding = value;
        break;
      case 'grpc-status':
        code = /^\d{1,9}$/.test(value) ? Number(value) : StatusCode.Unknown;
        break;
      case 'grpc-message':
        details = decodeMessage(value);
        break;
      case 'grpc-status-details-bin':
        trailers = { [name]: value };
        break;
    }
  }
  return { httpStatus, isGrpc: grpc, encoding, status: code === undefined ? undefined : { code, details, trailers } };
}

/** The status of a call whose response does not contain one. */
export function statusOfHttp({ httpStatus, isGrpc }: ResponseHead): Status {
  const code = GRPC_STATUS_OF_HTTP.get(httpStatus) ?? StatusCode.Unknown;
  if (httpStatus !== 200) return { code, details: `the server answered with HTTP status ${httpStatus}` };
  return {
    code,
    details: isGrpc ? 'the server ended the call without a status' : 'the response is not gRPC',
  };
}
