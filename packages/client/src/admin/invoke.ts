import type { DeepPartial, MethodDefinition } from '@kontiki/proto';
import { checkOptions, type KindsOf, NAME } from '../arguments.js';
import { type CallExecutor, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';

/** Options of calls that concern one member. */
export interface MemberOptions extends RequestOptions {
  /** The endpoint to call. Default: chosen by the client. A login still goes to the endpoints of the client. */
  readonly endpoint?: string | undefined;
}

export const MEMBER_OPTIONS: KindsOf<MemberOptions> = { ...REQUEST_OPTIONS, endpoint: NAME };

/** Calls a method that only reads. Retried until it succeeds or times out. */
export function callRead<Request, Response>(
  calls: CallExecutor,
  method: MethodDefinition<Request, Response>,
  request: DeepPartial<Request>,
  options?: MemberOptions,
): Promise<Response> {
  return invoke(calls, method, true, request, options);
}

/** Calls a method that changes something. Retried only if it certainly had no effect. */
export function callWrite<Request, Response>(
  calls: CallExecutor,
  method: MethodDefinition<Request, Response>,
  request: DeepPartial<Request>,
  options?: MemberOptions,
): Promise<Response> {
  return invoke(calls, method, false, request, options);
}

async function invoke<Request, Response>(
  calls: CallExecutor,
  { path, requestType, responseType }: MethodDefinition<Request, Response>,
  isRepeatable: boolean,
  request: DeepPartial<Request>,
  options?: MemberOptions,
): Promise<Response> {
  if (options !== undefined) checkOptions(options, MEMBER_OPTIONS);
  const message = requestType.encode(requestType.create(request)).finish();
  return responseType.decode(await calls.unary({ path, isRepeatable }, message, options, options?.endpoint));
}
