import type { MessageSource } from '@kontiki/grpc';
import { election, type rpc } from '@kontiki/proto';
import { copy, EMPTY, equals } from '@kontiki/std';
import { ServerError } from '../../../errors.js';
import { LargeResponse } from '../../../reads/large-response.js';
import { respondEncoded } from '../../respond-encoded.js';
import { type Service, service } from '../../service.js';
import { Candidate, deleteKey, proclaim } from './candidate.js';
import type { CandidateTurns } from './candidate-turns.js';
import { Candidates, type Place } from './candidates.js';
import { DelegatedCalls, type Services } from './delegated-calls.js';
import { leaderSource } from './leader-source.js';

const PUT = 0;
/** A candidate with a longer name counts as a long request while it waits. */
const MAX_KEPT_NAME_BYTES = 1024;

/**
 * The service for elections without a client library.
 * @param hasEtcdMember  a stop then leaves the keys of its waiters. A campaign that is repeated at etcd would not notice
 *   a late delete of its key, and would win beside the next candidate
 */
export function electionService(
  services: Services,
  turns: CandidateTurns,
  hasEtcdMember: () => Promise<boolean>,
): Service {
  return service(election.ElectionDefinition, {
    // Not async: the function would keep its request, and so the value, while it waits.
    campaign(request, call) {
      const { lease } = request;
      // Bound, because closures of one function share the variables that any of them uses.
      const entered = turns.run(call.client, enter.bind(undefined, new DelegatedCalls(services, call), request));
      return entered.then(async ({ candidate, leader, place }) => {
        const { name } = leader;
        if (name.length <= MAX_KEPT_NAME_BYTES) call.releaseRequest({ name, lease, value: EMPTY });
        const header = await candidate.waitUntilOldest(
          { createRevision: leader.rev, place },
          'ElectionNotLeader',
          hasEtcdMember,
        );
        return { header, leader };
      });
    },

    async proclaim({ leader, value }, call) {
      const { header } = await proclaim(new DelegatedCalls(services, call), requireLeaderKey(leader), value);
      return { header };
    },

    async resign({ leader }, call) {
      const { key, rev } = requireLeaderKey(leader);
      const { header } = await deleteKey(new DelegatedCalls(services, call), key, rev);
      return { header };
    },

    leader({ name }, call) {
      const respond = async (): Promise<void> => {
        const candidates = new Candidates(new DelegatedCalls(services, call), name);
        for (;;) {
          const { header, kv } = await candidates.leader();
          if (kv === undefined) throw new ServerError('ElectionNoLeader');
          const response = await responseOf(candidates, header, kv.key);
          if (response === undefined) continue;
          if ('read' in response) return call.respondFrom({ ...response, summary: { header } }, header.revision);
          return respondEncoded(call, election.LeaderResponse.encode(response).finish(), { header });
        }
      };
      return void respond().catch((error: unknown) => call.fail(error));
    },

    observe(stream) {
      const calls = new DelegatedCalls(services, stream);
      return stream.receive(async ({ name }) => {
        for await (const response of leadersOf(calls, name, (work) => turns.run(stream.client, work))) {
          if ('read' in response) await stream.writeFrom(response);
          else if (!stream.write(response)) await stream.drained();
        }
      });
    },
  });
}

/** Stores the candidate with its value. The result keeps nothing of the request in memory. */
async function enter(
  calls: DelegatedCalls,
  { name: given, lease, value }: election.CampaignRequest,
): Promise<{ readonly candidate: Candidate; readonly leader: election.LeaderKey; readonly place: Place | undefined }> {
  const name = copy(given);
  const candidate = await Candidate.create(calls, name, lease);
  const { before, createRevision, place } = await candidate.createKey(value);
  const leader = { name, key: candidate.key, rev: createRevision, lease: candidate.lease };
  if (before !== undefined && !equals(before.value, value)) await proclaim(calls, leader, value);
  return { candidate, leader, place };
}

/** One with a long value is read from the files as its client takes it. */
type Response = election.LeaderResponse | MessageSource;

/** @returns the response with the key at the revision of the header; undefined if that has been compacted */
async function responseOf(
  candidates: Candidates,
  header: rpc.ResponseHeader,
  key: Uint8Array,
): Promise<Response | undefined> {
  const found = await candidates.read(key, header.revision);
  return found instanceof LargeResponse ? leaderSource(header, found) : found && { header, kv: found.kvs[0] };
}

/** For what all observers of an election begin at the same moment. */
type InTurn = <T>(work: () => Promise<T>) => Promise<T>;

/** Yields each leader and each of its values, with the revision at which it was the leader. */
async function* leadersOf(calls: DelegatedCalls, name: Uint8Array, inTurn: InTurn): AsyncGenerator<Response> {
  const candidates = new Candidates(calls, name);
  /** Mod revision of the last value. */
  let lastRevision = 0;
  for (;;) {
    const { header, kv } = await inTurn(() => candidates.leader());
    const startRevision = header.revision + 1;
    if (kv === undefined) {
      await waitForCandidate(calls, candidates, startRevision, inTurn);
      continue;
    }
    if (kv.modRevision !== lastRevision) {
      const response = await responseOf(candidates, header, kv.key);
      if (response === undefined) continue;
      yield response;
    }
    lastRevision = kv.modRevision;
    for await (const [revision, response] of valuesOf(calls, candidates, { key: kv.key, startRevision }, inTurn)) {
      yield response;
      lastRevision = revision;
    }
  }
}

/** Resolves when a candidate is created, or if the history has been compacted. */
async function waitForCandidate(
  calls: DelegatedCalls,
  candidates: Candidates,
  startRevision: number,
  inTurn: InTurn,
): Promise<void> {
  for await (const { events } of calls.watch([{ ...candidates.range, startRevision }])) {
    if (events.some(({ type, kv }) => type === PUT && candidates.includes(kv!))) return await inTurn(async () => {});
  }
}

/** Yields the values of a leader until its key is deleted, or until the history has been compacted. */
async function* valuesOf(
  calls: DelegatedCalls,
  candidates: Candidates,
  leader: Pick<rpc.WatchCreateRequest, 'key' | 'startRevision'>,
  inTurn: InTurn,
): AsyncGenerator<readonly [modRevision: number, response: Response]> {
  for await (const { header: latest, events, hasValues } of calls.watch([leader])) {
    for (const { type, kv } of events) {
      // To end a watch takes memory too.
      if (type !== PUT || !candidates.includes(kv!)) return await inTurn(async () => {});
      // Not the revision of the response, which may contain a later event that deletes the key.
      const header = { ...latest!, revision: kv!.modRevision };
      const response = hasValues ? { header, kv } : await responseOf(candidates, header, kv!.key);
      if (response === undefined) return;
      yield [header.revision, response];
    }
  }
}

function requireLeaderKey(leader: election.LeaderKey | undefined): election.LeaderKey {
  if (leader === undefined) throw new ServerError('LeaderFieldMissing');
  return leader;
}
