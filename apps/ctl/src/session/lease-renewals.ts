import type { MessageStream } from '@kontiki/client';
import { rpc } from '@kontiki/proto';
import type { Host } from '../host.js';
import { CallError, toCallError } from './call-error.js';
import { failedWith } from './error-kinds.js';
import type { Session } from './session.js';

const { path } = rpc.LeaseDefinition.methods.leaseKeepAlive;
const RETRY_MS = 500;

/** Renews a lease on a stream of its own. */
export class LeaseRenewals {
  readonly #session: Session;
  readonly #host: Pick<Host, 'now' | 'sleep'>;
  readonly #id: bigint;
  #stream: MessageStream | undefined;
  #isClosed = false;

  constructor(session: Session, host: Pick<Host, 'now' | 'sleep'>, id: bigint) {
    this.#session = session;
    this.#host = host;
    this.#id = id;
  }

  /** @throws CallError when there is no such lease, or no answer */
  async renew(): Promise<rpc.LeaseKeepAliveResponse> {
    try {
      this.#stream ??= await this.#session.stream(path);
      this.#stream.send(rpc.LeaseKeepAliveRequest.encode({ ID: this.#id }).finish());
      const [message] = (await this.#stream.receive()) ?? [];
      if (message === undefined) throw new CallError('the server has ended the stream');
      const response = rpc.LeaseKeepAliveResponse.decode(message);
      if (response.TTL <= 0) throw CallError.of('LeaseNotFound');
      return response;
    } catch (error) {
      throw error instanceof CallError ? error : toCallError(error);
    }
  }

  /** Renews it after each third of its time, until it has ended or {@link close} is called. */
  async run(onRenewal: (response: rpc.LeaseKeepAliveResponse) => void = () => undefined): Promise<void> {
    let endsMs = Number.POSITIVE_INFINITY;
    while (!this.#isClosed) {
      try {
        const response = await this.renew();
        endsMs = this.#host.now() + response.TTL * 1000;
        onRenewal(response);
        await this.#host.sleep((response.TTL * 1000) / 3);
      } catch (error) {
        if (!(error instanceof CallError)) throw error;
        if (failedWith(error, 'LeaseNotFound') || this.#host.now() >= endsMs) return;
        this.#stream?.cancel();
        this.#stream = undefined;
        await Promise.all([this.#session.renewLoginAfter(error), this.#host.sleep(RETRY_MS)]);
      }
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#stream?.cancel();
  }
}
