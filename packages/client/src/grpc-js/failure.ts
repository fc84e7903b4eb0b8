import type { ServiceError } from '@grpc/grpc-js';
import type { TransportFailure } from '../transport.js';

/** Error of a failed call. */
export class GrpcJsFailure extends Error implements TransportFailure {
  override readonly name = 'GrpcJsFailure';
  readonly grpcCode: number;
  readonly unsent: boolean;

  constructor(grpcCode: number, message: string, options: { readonly unsent: boolean; readonly cause?: unknown }) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.grpcCode = grpcCode;
    this.unsent = options.unsent;
  }
}

const INTERNAL = 13;

/** For a call that was handed to grpc-js, which does not tell how far it got. @param error  may be of an interceptor */
export function failureOfCall(error: unknown): GrpcJsFailure {
  const { code, details, message = String(error) } = Object(error) as Partial<ServiceError>;
  return new GrpcJsFailure(typeof code === 'number' ? code : INTERNAL, details ?? message, {
    unsent: false,
    cause: error,
  });
}

/** grpc-js passes on only the text of Node's error. These are the codes that a diagnosis needs. */
const CODES: readonly (readonly [RegExp, string])[] = [
  [/: certificate has expired/, 'CERT_HAS_EXPIRED'],
  [/: certificate is not yet valid/, 'CERT_NOT_YET_VALID'],
  [/: certificate signature failure/, 'CERT_SIGNATURE_FAILURE'],
  [/self.signed certificate in certificate chain/, 'SELF_SIGNED_CERT_IN_CHAIN'],
  [/self.signed certificate/, 'DEPTH_ZERO_SELF_SIGNED_CERT'],
  [/unable to get (?:local )?issuer certificate/, 'UNABLE_TO_GET_ISSUER_CERT'],
  [/unable to verify the first certificate/, 'UNABLE_TO_VERIFY_LEAF_SIGNATURE'],
  [/does not match certificate's altnames/, 'ERR_TLS_CERT_ALTNAME_INVALID'],
  [/Name resolution failed/, 'ENOTFOUND'],
];

/** An error like Node's, for the text with which grpc-js reports a failed connection attempt. */
export function connectionErrorOf(details: string): NodeJS.ErrnoException {
  if (details.includes('Protocol error')) {
    return Object.assign(new Error('in another protocol, such as HTTP/1'), { code: 'GRPC_NO_SERVER' });
  }
  const code = /\bconnect (E[A-Z]+)/.exec(details)?.[1] ?? CODES.find(([text]) => text.test(details))?.[1];
  return Object.assign(new Error(details), code === undefined ? {} : { code });
}
