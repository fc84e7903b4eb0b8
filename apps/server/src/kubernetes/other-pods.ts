import { type HttpHandler, onlyGet, textResponse } from '@kontiki/daemon/http';
import type { Logger } from '@kontiki/std';
import { PeerClient, type RemoteMember } from '../peers/peer-client.js';
import type { PeerHttpPort } from '../peers/peer-http-client.js';
import type { PodReport, Seat, View } from './facts.js';
import type { Names } from './names.js';

/** On the peer address, so that it is as protected as raft's messages are. */
export const POD_PATH = '/members/pod';

/** Enough for a TLS handshake between pods that are short of CPU. */
const TIMEOUT_MS = 5000;
const MAX_REPORT_BYTES = 4096;
/** A member that does not know the path may well have a quorum. */
const OF_EARLIER_CHART: PodReport = { state: 'running', hasLeader: true, commit: 0, isLeaving: false };

/** Handles {@link POD_PATH}. @param report  `undefined` while the member starts */
export function podHandler(names: Names, report: () => PodReport | undefined): HttpHandler {
  return onlyGet(() => {
    const own = report();
    if (own === undefined) return textResponse(503, 'the member is starting');
    const body = JSON.stringify({ pod: names.url(names.ordinal), ...own });
    return { status: 200, headers: { 'Content-Type': 'application/json' }, body };
  });
}

/** Asks pods and members at their peer addresses. Whoever does not respond is left out. */
export class OtherPods {
  readonly #names: Names;
  readonly #http: PeerHttpPort;
  readonly #remote: PeerClient;

  constructor(names: Names, http: PeerHttpPort, logger: Logger) {
    this.#names = names;
    this.#http = http;
    this.#remote = new PeerClient({ http, logger });
  }

  /** @param own  the report of this pod, which is included */
  async reports(ordinals: readonly number[], own: PodReport): Promise<ReadonlyMap<number, PodReport>> {
    const others = ordinals.filter((ordinal) => ordinal !== this.#names.ordinal);
    const reports = await fulfilled(others.map(async (ordinal) => [ordinal, await this.#report(ordinal)] as const));
    return new Map([...reports, [this.#names.ordinal, own]]);
  }

  views(urls: readonly string[]): Promise<readonly View[]> {
    return fulfilled(
      urls.map(async (from) => {
        // Every member, also one of etcd, responds to this only after a linearizable read.
        const isCurrent = await this.#remote.isDowngrading([from], TIMEOUT_MS).then(
          () => true,
          () => false,
        );
        const { clusterId, members } = await this.#remote.members([from], TIMEOUT_MS);
        return { from, clusterId, isCurrent, seats: this.seatsOf(members) };
      }),
    );
  }

  seatsOf(members: readonly RemoteMember[]): readonly Seat[] {
    return members.map(({ id, peerUrls, clientUrls, isLearner }) => ({
      id,
      url: peerUrls.join(),
      ordinal: this.#names.ordinalOf(peerUrls),
      isLearner,
      isStarted: clientUrls.length > 0,
    }));
  }

  async #report(ordinal: number): Promise<PodReport> {
    const limits = { timeoutMs: TIMEOUT_MS, maxBytes: MAX_REPORT_BYTES, repeatable: true };
    const request = { method: 'GET', path: POD_PATH, headers: {}, ...limits } as const;
    const { status, body } = await this.#http.call([this.#names.url(ordinal)], request);
    if (status === 404) return OF_EARLIER_CHART;
    const { pod, state, hasLeader, commit, last, isLeaving } = JSON.parse(new TextDecoder().decode(body));
    // Another pod may have got the address that the DNS still has for this one.
    if (pod !== this.#names.url(ordinal)) throw new Error('another pod has responded');
    if (state === 'empty' || state === 'stale') return { state };
    const log = { commit: Number(commit), ...(typeof last === 'number' && { last }) };
    return { state: 'running', hasLeader: hasLeader === true, ...log, isLeaving: isLeaving === true };
  }
}

async function fulfilled<T>(promises: readonly Promise<T>[]): Promise<readonly T[]> {
  return (await Promise.allSettled(promises)).flatMap((result) =>
    result.status === 'fulfilled' ? [result.value] : [],
  );
}
