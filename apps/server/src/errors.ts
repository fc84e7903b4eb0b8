import { type Reply, RequestError } from '@kontiki/rules';

export type { Condition } from '@kontiki/rules';

/** An etcd error that the server itself raises. */
export class ServerError extends RequestError {
  override readonly name = 'ServerError';
}

/** The client gets the error NoSpace, although its request was applied. */
export class AppliedOverQuotaError extends ServerError {
  constructor(readonly reply: Reply) {
    super('NoSpace');
  }
}
