import { setTimeout as sleep } from 'node:timers/promises';
import { type Answer, isRecord, mismatches, type Tree } from './answer.js';
import { changesRights } from './auth-operation.js';
import { compareAnswers, type Difference, type Outcomes, treeOf, type Uses } from './compare.js';
import { compareWatches } from './compare-watches.js';
import { refusedOnce } from './known-auth-differences.js';
import type { Circumstances } from './known-difference.js';
import { referenceGivesUp } from './known-differences.js';
import type { History, Operation, Range } from './operation.js';
import type { Pair } from './pair.js';
import { endRevokedWatches, revokedWatches } from './revoked-watches.js';
import { type RunState, type ServerSession, until } from './server-session.js';
import { settle } from './settle.js';
import { SkippedOperations } from './skipped-operations.js';
import { TEST_ADMIN } from './tokens.js';

/** The result of a history. */
export interface Played {
  /** Number of calls to each server. */
  readonly operations: number;
  readonly difference?: Difference;
  /** Whether the reference server crashed in the known way, so that the pair cannot be used any more. */
  readonly ended?: true;
}

const none = { from: 'zero', plus: 0n } as const;

/**
 * Requests the hash of the whole history in a way that etcd does not answer from its cache; see the known differences
 * for hashes.
 */
function hashOfAll(pair: Pair): Operation {
  return { kind: 'hashKv', revision: { from: pair.compactedAtZero ? 'current' : 'zero', plus: 0n } };
}
const everything: Range = {
  kind: 'range',
  key: '\0',
  end: '\0',
  limit: 0n,
  revision: none,
  order: 0,
  target: 0,
  serializable: false,
  keysOnly: false,
  countOnly: false,
  minMod: none,
  maxMod: none,
  minCreate: none,
  maxCreate: none,
};

/** gRPC's UNAVAILABLE: the connection was probably closed, and the process is about to end. */
const unavailable = 14;

/** Number of revisions since the last compaction after which the cleanup compacts, to keep the stores small. */
const compactEvery = 5_000n;

/**
 * Executes a history on both servers step by step, up to the first difference. Begins by removing the data of earlier
 * runs, and ends by comparing the events of all watchers, all keys, and the hash of the history.
 */
export async function replayHistory(history: History, pair: Pair, uses: Uses, outcomes: Outcomes): Promise<Played> {
  pair.runs += 1;
  const run = new Run(pair, uses, outcomes);
  try {
    return await run.all(history.operations);
  } finally {
    for (const side of pair.sides) side.endRun();
    pair.compacted = run.standing.compacted;
  }
}

/**
 * Whether both servers are still in the same state after a difference, so that the pair can be reused. Removes all data
 * and compares the hash of the history.
 */
export async function areInSameState(pair: Pair): Promise<boolean> {
  if (pair.sides.some((side) => !side.alive)) return false;
  const run = new Run(pair, new Map(), new Map());
  try {
    return await run.isInStep();
  } finally {
    for (const side of pair.sides) side.endRun();
    pair.compacted = run.standing.compacted;
  }
}

class Run {
  readonly standing: RunState;
  readonly #pair: Pair;
  readonly #uses: Uses;
  readonly #outcomes: Outcomes;
  #operations = 0;
  readonly #omissions = new SkippedOperations();
  /** Auth was disabled in this run, which invalidates earlier tokens. */
  #tokensVoid = false;
  #ended = false;

  constructor(pair: Pair, uses: Uses, outcomes: Outcomes) {
    this.#pair = pair;
    this.#uses = uses;
    this.#outcomes = outcomes;
    this.standing = { start: 0n, current: 0n, compacted: pair.compacted };
  }

  async all(operations: readonly Operation[]): Promise<Played> {
    let difference = (await this.#wipe()) ?? (await this.#steps(operations));
    if (this.#ended) return { operations: this.#operations, ended: true };
    difference ??= await this.#end();
    return { operations: this.#operations, ...(difference === undefined ? {} : { difference }) };
  }

  async isInStep(): Promise<boolean> {
    if ((await this.#wipe()) !== undefined) return false;
    const [users, twins] = await this.#both({ kind: 'authStatus', by: TEST_ADMIN });
    if (mismatches(users?.message, twins?.message).length > 0) return false;
    const [left, right] = await this.#both(hashOfAll(this.#pair));
    if (!isRecord(left?.message) || !isRecord(right?.message)) return false;
    const { hash, compactRevision } = left.message;
    if (right.message['hash'] !== hash || right.message['compactRevision'] !== compactRevision) return false;
    this.standing.compacted = BigInt(Math.max(0, Number(compactRevision)));
    return true;
  }

  /** The results of one call on both servers. */
  async #both(operation: Operation): Promise<readonly [Answer | undefined, Answer | undefined]> {
    const [left, right] = await Promise.all(this.#pair.sides.map((side) => side.perform(operation, this.standing)));
    return [left?.[0], right?.[0]];
  }

  async #steps(operations: readonly Operation[]): Promise<Difference | undefined> {
    for (const [step, operation] of operations.entries()) {
      if (this.#omissions.has(operation)) continue;
      const difference = await this.#step(operation);
      if (difference !== undefined) return { ...difference, step };
      if (this.#ended) return undefined;
    }
    return undefined;
  }

  /** Executes one operation on both servers. */
  async #step(operation: Operation): Promise<Difference | undefined> {
    if (needsSyncedWatchers(operation)) {
      const lacking = await this.#settled();
      if (lacking !== undefined) return lacking;
    }
    if (endsAllKeysWatch(operation)) {
      const disagreement = compareWatches(this.#pair.sides);
      if (disagreement !== undefined) return disagreement;
    }
    const progressBefore =
      operation.kind === 'progress'
        ? this.#pair.sides.map((side) => side.streams.get(operation.stream)?.progress.length ?? 0)
        : [];
    const [left, right] = this.#pair.sides;
    // Copied, because the responses change the state.
    const { revision: resolve } = left.names({ ...this.standing });
    let [lefts, rights] = await Promise.all([
      left.perform(operation, this.standing),
      right.perform(operation, this.standing),
    ]);
    for (let asked = 1; asked < refusedOnce.asks && refusedOnce.mayBe(lefts, rights); asked++) {
      await sleep(refusedOnce.pauseMs);
      lefts = await left.perform(operation, this.standing);
      if (!refusedOnce.mayBe(lefts, rights)) this.#count(refusedOnce.name);
    }
    // Failed logins of earlier runs delay this one, which etcd accepts.
    for (let waits = 0; waits < 120 && operation.kind === 'login' && lefts[0]?.status === 0; waits++) {
      if (rights[0]?.details !== 'etcdserver: too many requests') break;
      await sleep(500);
      rights = await right.perform(operation, this.standing);
    }
    this.#operations += Math.max(1, lefts.length);
    if ([...lefts, ...rights].some((answer) => answer.status === unavailable)) await sleep(200);
    const died = this.#pair.sides.find((side) => !side.alive);
    if (died !== undefined) {
      return { what: `${died.server.kind} ended`, mismatches: [], left: died.server.log(4_000) };
    }
    if (lefts.some(referenceGivesUp.excuses)) return this.#giveUp(referenceGivesUp.name);
    for (const [i, answer] of lefts.entries()) {
      const found = compareAnswers(operation, answer, rights[i]!, this.#uses, this.#circumstances(resolve));
      if (found.length > 0) {
        return { what: 'the answers differ', mismatches: found, left: treeOf(answer), right: treeOf(rights[i]!) };
      }
      this.#learn(operation, answer);
    }
    if (operation.kind === 'progress') return this.#progress(operation, progressBefore);
    if (operation.kind === 'restart') this.#pair.compactedAtZero = false;
    if (operation.kind === 'authDisable') this.#tokensVoid = true;
    if (endsAllKeysWatch(operation)) {
      await Promise.all(this.#pair.sides.map((side) => side.logIn()));
      await this.#watchEverything();
    }
    return changesRights(operation) && lefts[0]?.status === 0 ? this.#endLostWatches() : undefined;
  }

  /** The run cannot continue, for a known reason. */
  #giveUp(exception: string): undefined {
    this.#count(exception);
    this.#ended = true;
  }

  #count(exception: string, times = 1): void {
    this.#uses.set(exception, (this.#uses.get(exception) ?? 0) + times);
  }

  async #endLostWatches(): Promise<Difference | undefined> {
    if (this.#pair.right.server.kind === 'etcd') return undefined;
    const found = await endRevokedWatches(this.#pair.sides, this.standing, this.#tokensVoid);
    if (typeof found !== 'number') return found;
    if (found > 0) this.#count(revokedWatches.name, found);
    return undefined;
  }

  /** Empties both servers and brings them to the same revision. */
  async #wipe(): Promise<Difference | undefined> {
    for (const operation of await this.#accounts()) {
      const failed = await this.#step({ ...operation, by: TEST_ADMIN });
      if (failed !== undefined) return atWipe(failed);
    }
    const alarms = [1, 2].flatMap((alarm) => (['self', 0n, 7n] as const).map((member) => ({ alarm, member })));
    for (const { alarm, member } of alarms) {
      const failed = await this.#step({ kind: 'alarm', action: 2, member, alarm });
      if (failed !== undefined) return atWipe(failed);
    }
    const leases = await this.#leases();
    for (const id of leases) {
      const failed = await this.#step({ kind: 'revoke', id });
      if (failed !== undefined) return atWipe(failed);
    }
    const failed = await this.#step({ kind: 'delete', key: '\0', end: '\0', prevKv: false });
    if (failed !== undefined) return atWipe(failed);
    if (this.standing.current - this.standing.compacted > compactEvery) {
      const revision = { from: 'current', plus: 0n } as const;
      const compacting = await this.#step({ kind: 'compact', revision, physical: true });
      if (compacting !== undefined) return atWipe(compacting);
    }
    this.standing.start = this.standing.current;
    await this.#watchEverything();
    return undefined;
  }

  /** Removes the users and roles of the previous run. */
  async #accounts(): Promise<Operation[]> {
    const namesOf = async (kind: 'userList' | 'roleList', field: string): Promise<string[]> => {
      const [answer] = await this.#pair.left.perform({ kind, by: TEST_ADMIN }, this.standing);
      const names = isRecord(answer?.message) ? answer.message[field] : [];
      return Array.isArray(names) ? names.map(String) : [];
    };
    const [users, roles] = [await namesOf('userList', 'users'), await namesOf('roleList', 'roles')];
    if (users.length + roles.length === 0) return [];
    return [
      { kind: 'authDisable' },
      ...users.map((name): Operation => ({ kind: 'userDelete', name })),
      ...roles.map((role): Operation => ({ kind: 'roleDelete', role })),
    ];
  }

  /** The leases of the previous run as listed by the reference server; ids chosen by the servers differ. */
  async #leases(): Promise<bigint[]> {
    const both = await Promise.all(this.#pair.sides.map((side) => side.perform({ kind: 'leases' }, this.standing)));
    const ids = both.map(([answer]) => {
      const list = isRecord(answer?.message) ? answer.message['leases'] : [];
      return Array.isArray(list) ? list.map((lease) => BigInt(String((lease as { ID: Tree }).ID))) : [];
    });
    const [left = [], right = []] = ids;
    const shared = left.filter((id) => right.includes(id));
    const [leftOnly, rightOnly] = [left.filter((id) => !right.includes(id)), right.filter((id) => !left.includes(id))];
    await this.#revokeEach(this.#pair.left, leftOnly);
    await this.#revokeEach(this.#pair.right, rightOnly);
    return shared;
  }

  /** Leases with chosen ids have no keys, so revoking them creates no revision. */
  async #revokeEach(side: ServerSession, ids: readonly bigint[]): Promise<void> {
    for (const id of ids) await side.perform({ kind: 'revoke', id }, this.standing);
  }

  async #watchEverything(): Promise<void> {
    const masters = this.#pair.sides.map((side) =>
      side.watchEverything(this.standing.current, side.names(this.standing)),
    );
    await until(() => masters.every((master) => master.created));
  }

  #learn(operation: Operation, answer: Answer): void {
    const outcome = `${operation.kind}: ${outcomeOf(answer)}`;
    this.#outcomes.set(outcome, (this.#outcomes.get(outcome) ?? 0) + 1);
    const header = isRecord(answer.message) ? answer.message['header'] : undefined;
    const revision = isRecord(header) && typeof header['revision'] === 'number' ? BigInt(header['revision']) : 0n;
    if (revision > this.standing.current) this.standing.current = revision;
    if (operation.kind === 'compact' && answer.status === 0) {
      const { from, plus } = operation.revision;
      this.standing.compacted = from === 'zero' ? plus : this.standing[from] + plus;
      if (this.standing.compacted === 0n) this.#pair.compactedAtZero = true;
    }
  }

  async #settled(): Promise<Difference | undefined> {
    const lacking = await settle(this.#pair.sides, this.standing);
    // Events from before this run are expected too; waits for the slower server.
    await until(() => compareWatches(this.#pair.sides) === undefined, 2_000);
    if (lacking.length === 0) return undefined;
    return (
      compareWatches(this.#pair.sides) ?? { what: `watchers lack something: ${lacking.join('; ')}`, mismatches: [] }
    );
  }

  #circumstances(resolve: Circumstances['resolve']): Circumstances {
    const [left, right] = this.#pair.sides;
    return { resolve, restartsApart: Math.abs(left.startedAtMs - right.startedAtMs) / 1000 };
  }

  /** The responses to a progress request. No response is a valid result, but only after a timeout. */
  async #progress(
    operation: Operation & { kind: 'progress' },
    before: readonly number[],
  ): Promise<Difference | undefined> {
    const streams = this.#pair.sides.map((side) => side.streams.get(operation.stream));
    const fresh = (): (readonly number[])[] => streams.map((stream, i) => stream?.progress.slice(before[i]) ?? []);
    // A stream without watchers never gets a response; for others the timeout must pass.
    const watched = streams.some((stream) => stream?.watchers.some((watcher) => watcher.live));
    if (await until(() => fresh().some((list) => list.length > 0), watched ? 400 : 30)) {
      await until(() => fresh().every((list) => list.length > 0), 2_000);
    }
    const [left, right] = streams.map((stream, i): Answer => {
      const overtaken = stream?.watchers.some((watcher) => watcher.overtaken) ?? false;
      return { status: 0, details: '', message: { revisions: fresh()[i]!, overtaken } };
    });
    const found = compareAnswers(
      operation,
      left!,
      right!,
      this.#uses,
      this.#circumstances(this.#pair.left.names(this.standing).revision),
    );
    if (found.length === 0) return undefined;
    return { what: 'progress differs', mismatches: found, left: treeOf(left!), right: treeOf(right!) };
  }

  async #end(): Promise<Difference | undefined> {
    const watches = (await this.#settled()) ?? compareWatches(this.#pair.sides);
    if (watches !== undefined) return { ...watches, what: `at the end: ${watches.what}` };
    const accounts = ['authStatus', 'userList', 'roleList'] as const;
    for (const operation of [everything, hashOfAll(this.#pair), ...accounts.map((kind) => ({ kind }))]) {
      const failed = await this.#step({ ...operation, by: TEST_ADMIN });
      if (failed !== undefined) return { ...failed, what: `at the end, ${operation.kind}: ${failed.what}` };
    }
    // Late duplicates have arrived during the calls above.
    const late = compareWatches(this.#pair.sides);
    return late === undefined ? undefined : { ...late, what: `at the end: ${late.what}` };
  }
}

function outcomeOf({ status, details, message }: Answer): string {
  if (status !== 0) return `${status} ${details}`;
  if (!isRecord(message)) return 'ok';
  if (message['more'] === true) return 'ok, and more';
  if (Array.isArray(message['kvs'])) return message['kvs'].length > 1 ? 'ok, several' : `ok, ${message['kvs'].length}`;
  if (message['canceled'] === true) return `cancelled ${String(message['cancelReason'])}`;
  return 'succeeded' in message ? `ok, ${message['succeeded'] === true ? 'then' : 'else'}` : 'ok';
}

function atWipe(difference: Difference): Difference {
  return { ...difference, what: `while wiping: ${difference.what}` };
}

/** Operations with a different result for unsynced watchers. */
function needsSyncedWatchers(operation: Operation): boolean {
  return ['compact', 'cancelWatch', 'progress', 'restart'].includes(operation.kind) || changesRights(operation);
}

/**
 * The watch of all keys has no user once auth is enabled, and root's token is invalid after a change of its password.
 */
function endsAllKeysWatch(operation: Operation): boolean {
  return (
    operation.kind === 'restart' ||
    operation.kind === 'authEnable' ||
    (operation.kind === 'changePassword' && operation.name === 'root')
  );
}
