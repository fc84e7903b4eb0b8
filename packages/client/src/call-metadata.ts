import { invalid, type Kind } from './arguments.js';
import { EtcdError } from './errors.js';
import type { CallOptions } from './transport.js';

/** Request headers. Names are in lower case. Values are printable ASCII; for `…-bin`, one character for each byte. */
export type Metadata = Readonly<Record<string, string>>;

const NAME = /^[0-9a-z_.-]+$/;
/** Those that the client sets itself, and those of gRPC and HTTP/2. */
const RESERVED =
  /^(?:token|hasleader|grpc-.*|content-(?:type|length)|te|user-agent|host|(?:proxy-)?connection|keep-alive|transfer-encoding|upgrade)$/;
const PRINTABLE = /^[\x20-\x7e]*$/;
const LATIN1 = /^[^\u0100-\uffff]*$/;

/** Not a promise, a `Map` or `Headers`, whose entries would be missed. */
export const METADATA: Kind = {
  description: "an object such as { 'x-tenant': 'a' }",
  accepts: (value) => Object.prototype.toString.call(value) === '[object Object]',
  isSecret: true,
};

/** @throws EtcdError `INVALID_ARGUMENT`, never with a value: it may be a secret */
function checkMetadata(metadata: Metadata): Metadata {
  if (!METADATA.accepts(metadata)) throw invalid('metadata', metadata, METADATA);
  for (const [name, value] of Object.entries(metadata)) {
    const problem = problemOf(name, value);
    if (problem !== undefined) throw new EtcdError('INVALID_ARGUMENT', `metadata ${JSON.stringify(name)} ${problem}`);
  }
  return metadata;
}

function problemOf(name: string, value: unknown): string | undefined {
  if (!NAME.test(name)) return 'must be a name of lower-case letters, digits, "-", "_" and "."';
  if (RESERVED.test(name)) return 'is set by the client itself: use another name';
  if (typeof value !== 'string') return 'must have a string as its value';
  if (name.endsWith('-bin')) return LATIN1.test(value) ? undefined : "must have bytes as its value: toString('latin1')";
  return PRINTABLE.test(value) ? undefined : 'must have printable ASCII as its value, or a name that ends with -bin';
}

/** Puts together the metadata of calls: that of the application, the token, and the request for a leader. */
export class CallMetadata {
  readonly #given: Metadata | (() => Metadata) | undefined;
  readonly #requireLeader: boolean;
  /** The same objects for all calls with a token, unless there is metadata of the application. */
  #own: { readonly token: string | undefined; readonly leader: Metadata; readonly any: Metadata } | undefined;

  /** @throws EtcdError `INVALID_ARGUMENT` */
  constructor(given: Metadata | (() => Metadata) | undefined, requireLeader: boolean) {
    this.#given = typeof given === 'object' ? { ...checkMetadata(given) } : given;
    this.#requireLeader = requireLeader;
  }

  /**
   * The part of the application, for all attempts of a call.
   *
   * @param observed  what observers have added
   * @throws EtcdError `INVALID_ARGUMENT`
   */
  ofCall(observed?: Metadata): Metadata | undefined {
    const given = typeof this.#given === 'function' ? checkMetadata(ask(this.#given)) : this.#given;
    return observed === undefined ? given : { ...given, ...checkMetadata(observed) };
  }

  ofAttempt(ofCall: Metadata | undefined, token: string | undefined, needsLeader: boolean): Metadata {
    if (this.#own === undefined || token !== this.#own.token) {
      // The token is empty if the server has authentication disabled.
      const any: Metadata = token ? { token } : {};
      this.#own = { token, any, leader: this.#requireLeader ? { ...any, hasleader: 'true' } : any };
    }
    const own = needsLeader ? this.#own.leader : this.#own.any;
    return ofCall === undefined ? own : { ...ofCall, ...own };
  }
}

function ask(metadata: () => Metadata): Metadata {
  try {
    return metadata();
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new EtcdError('INVALID_ARGUMENT', `the function given as \`metadata\` has failed: ${reason}`, { cause });
  }
}

export function callOptions(metadata: Metadata, leftMs: number, signal: AbortSignal | undefined): CallOptions {
  // 0 would not be a valid timeout.
  const timeoutMs = Math.max(Math.ceil(leftMs), 1);
  return signal === undefined ? { metadata, timeoutMs } : { metadata, timeoutMs, signal };
}
