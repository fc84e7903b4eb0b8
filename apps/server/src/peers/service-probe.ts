import { hexId, type Member } from '@kontiki/cluster';
import { type Clock, type Logger, messageOf } from '@kontiki/std';
import { neverSent, type PeerHttpPort } from './peer-http-client.js';
import { PeerRequestError } from './peer-request-error.js';

const REQUEST = { method: 'GET', headers: {}, timeoutMs: 1000, maxBytes: 4096, repeatable: true } as const;
/** A full cluster still serves reads and deletes. */
const HEALTH_PATH = '/health?exclude=NOSPACE';
/** etcd and all releases of Kontiki make a linearizable read before they respond. */
const PEER_PATH = '/downgrade/enabled';

/** Fewer refusals in a row may come from a server that is stopping. */
const MIN_REFUSALS = 3;
/** The other server logs each refusal, so the delay doubles with each one. */
const FIRST_DELAY_MS = 4000;
const MAX_DELAY_MS = 300_000;

export interface ServiceProbeOptions {
  readonly toClientUrls: Pick<PeerHttpPort, 'call'>;
  readonly toPeerUrls: Pick<PeerHttpPort, 'call'>;
  /** A URL that members share, such as localhost or a load balancer, says nothing about one of them. */
  readonly ownClientUrls: readonly string[];
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
}

/** Asks whether the servers at the stored addresses of other members serve clients. */
export class ServiceProbe {
  readonly #options: ServiceProbeOptions;
  readonly #members = new Map<bigint, { readonly client: ProbedPort; readonly peer: ProbedPort; hasWarned: boolean }>();

  constructor(options: ServiceProbeOptions) {
    this.#options = options;
  }

  /**
   * The server may belong to a restored cluster, so ids are not compared. The peer address is asked if the client address
   * has no HTTP, or rejects this member's certificate. Never rejects.
   */
  async servesClients({ id, clientUrls, peerUrls }: Pick<Member, 'id' | 'clientUrls' | 'peerUrls'>): Promise<boolean> {
    const { toClientUrls, toPeerUrls, ownClientUrls, clock, logger } = this.#options;
    const ports = this.#members.getOrInsertComputed(id, () => ({
      client: new ProbedPort(toClientUrls, HEALTH_PATH, clock),
      peer: new ProbedPort(toPeerUrls, PEER_PATH, clock),
      hasWarned: false,
    }));
    const distinctUrls = clientUrls.filter((url) => !ownClientUrls.includes(url));
    const health = /"health":"(true|false)"/.exec((await ports.client.get(distinctUrls)) ?? '');
    if (health !== null) return health[1] === 'true';
    const body = await ports.peer.get(peerUrls);
    if (body === undefined && ports.peer.refusal !== undefined && !ports.hasWarned) {
      ports.hasWarned = true;
      logger.warn('cannot tell whether another member serves clients, so this member keeps its own', {
        'remote-member-id': hexId(id),
        'client-port': ports.client.refusal ?? 'no usable response',
        'peer-port': ports.peer.refusal,
        remedy: 'stop this member if its clients should use the others, and run "kontikictl doctor" for the cause',
      });
    }
    return body === 'true' || body === 'false';
  }
}

/** One port of another member. While it refuses this member, mostly for its certificate, it is asked less and less often. */
class ProbedPort {
  readonly #http: Pick<PeerHttpPort, 'call'>;
  readonly #path: string;
  readonly #clock: Pick<Clock, 'monotonic'>;
  #refusals = 0;
  #lastError = '';
  #nextMs: number = Number.NEGATIVE_INFINITY;

  constructor(http: Pick<PeerHttpPort, 'call'>, path: string, clock: Pick<Clock, 'monotonic'>) {
    this.#http = http;
    this.#path = path;
    this.#clock = clock;
  }

  /** The last error, if the port keeps refusing. */
  get refusal(): string | undefined {
    return this.#refusals >= MIN_REFUSALS ? this.#lastError : undefined;
  }

  /** @returns the body of the response; `undefined` if there is none, or the port is not asked now */
  async get(urls: readonly string[]): Promise<string | undefined> {
    if (this.#clock.monotonic() < this.#nextMs) return undefined;
    try {
      const { body } = await this.#http.call(urls, { ...REQUEST, path: this.#path });
      this.#refusals = 0;
      return Buffer.from(body).toString();
    } catch (error) {
      this.#refusals = isRefusal(error) ? this.#refusals + 1 : 0;
      this.#lastError = messageOf(error);
      if (this.#refusals < MIN_REFUSALS) return undefined;
      const delayMs = Math.min(FIRST_DELAY_MS * 2 ** (this.#refusals - MIN_REFUSALS), MAX_DELAY_MS);
      this.#nextMs = this.#clock.monotonic() + delayMs;
      return undefined;
    }
  }
}

/** A server that is down or slow refuses nothing, and must be found as soon as it serves. */
function isRefusal(error: unknown): boolean {
  return error instanceof PeerRequestError && error.code === 'REMOTE_UNREACHABLE' && !neverSent(error);
}
