import { CORRUPT, hexId, NOSPACE } from '@kontiki/cluster';
import type { Timer } from '@kontiki/std';
import { decide, reasonsToAvoid } from './decide.js';
import { type Action, type Facts, majority } from './facts.js';
import { type AutopilotParts, Gatherer } from './gatherer.js';

/** Delay before an action that has failed, or a defragmentation, is repeated. */
const REPEAT_MS = 1000;
const REPORT_TIMEOUT_MS = 30_000;

const ALARMS = [
  ['low_space', NOSPACE],
  ['corruption', CORRUPT],
] as const;
const STILL_SERVES = 'a member with corrupt data goes on serving clients: stop it, and rebuild it';
const MESSAGES: Partial<Record<Action['kind'], string>> = {
  'hand-over': 'this leader is in trouble, and hands over to another member',
  prefer: 'this leader hands over to a member of higher priority',
  leave: 'this leader is about to be removed, and hands over to a member that stays',
  'step-down': 'this leader steps down: its links are slow, and those between the other members are not',
  promote: 'promoted a learner that has caught up',
};

/** Gathers facts, decides and acts in one step, at every heartbeat and after each event. */
export class Autopilot {
  wantedVoters: Facts['wantedVoters'];
  readonly #parts: AutopilotParts;
  readonly #gatherer: Gatherer;
  readonly #timer: Timer;
  /** When each action may be repeated; infinite while it runs. */
  readonly #repeatAtMs = new Map<string, number>();
  /** The last hand-over to each member, and under `undefined` the last step-down. */
  readonly #resigned = new Map<bigint | undefined, { readonly term: number; readonly atMs: number }>();
  #events: Pick<Facts, 'hasRefusedWrite' | 'finding'> = { hasRefusedWrite: false };
  #alarmed: Facts['alarmed'] = [];
  #facts: Facts | undefined;
  #state: 'stopped' | 'waiting' | 'scheduled' = 'waiting';

  constructor(parts: AutopilotParts, everyMs: number) {
    this.#parts = parts;
    this.#gatherer = new Gatherer(parts);
    this.#timer = parts.clock.every(everyMs, () => this.#run());
    parts.trouble.onChange(() => this.#schedule());
  }

  /** The trouble for which clients should use another member. */
  get reasonsToAvoid(): Facts['trouble'] {
    return this.#facts === undefined ? [] : reasonsToAvoid(this.#facts);
  }

  stop(): void {
    this.#timer.cancel();
    this.#state = 'stopped';
  }

  notify(event: Partial<Pick<Facts, 'hasRefusedWrite' | 'finding'>>): void {
    this.#events = { ...this.#events, ...event };
    this.#schedule();
  }

  /** Not at once, because raft may be applying an entry. */
  #schedule(): void {
    if (this.#state !== 'waiting') return;
    this.#state = 'scheduled';
    queueMicrotask(() => this.#state === 'scheduled' && this.#run());
  }

  #run(): void {
    const { clock, consensus, trouble, alarms } = this.#parts;
    const nowMs = clock.monotonic();
    this.#state = 'waiting';
    const facts = this.#gatherer.gather({
      ...this.#events,
      alarmed: this.#alarmed,
      wantedVoters: this.wantedVoters,
      resignedAgoMs: (id) => {
        const last = this.#resigned.get(id);
        return last && (id === undefined || last.term === consensus.term())
          ? nowMs - last.atMs
          : Number.POSITIVE_INFINITY;
      },
    });
    [this.#facts, this.#events] = [facts, { hasRefusedWrite: false }];
    this.#alarmed = ALARMS.filter(([kind]) => trouble.has(kind) && majority(facts, kind) !== 'healthy')
      .filter(([kind, alarm]) => this.#alarmed.includes(kind) || alarms.hasOf(facts.self, alarm))
      .map(([kind]) => kind);
    for (const [key, atMs] of this.#repeatAtMs) if (atMs <= nowMs) this.#repeatAtMs.delete(key);
    for (const action of decide(facts)) void this.#perform(action, facts);
  }

  async #perform(action: Action, { trouble, priority, members }: Facts): Promise<void> {
    const { clock, consensus } = this.#parts;
    const logger = this.#parts.logger('autopilot');
    const { kind } = action;
    const [id, alarm] = ['id' in action ? action.id : undefined, 'alarm' in action ? action.alarm : undefined];
    // One promotion at a time, because each changes which others are due.
    const key = kind === 'promote' ? kind : `${kind} ${id} ${alarm}`;
    if (this.#repeatAtMs.has(key)) return;
    // An alarm that is on its way into the log would outlast the trouble.
    const ownAlarm = `raise ${consensus.memberId} ${CORRUPT}`;
    if (kind === 'resume' && this.#repeatAtMs.get(ownAlarm) === Number.POSITIVE_INFINITY) return;
    this.#repeatAtMs.set(key, Number.POSITIVE_INFINITY);
    const resigns = kind === 'hand-over' || kind === 'step-down';
    if (resigns || kind === 'leave') this.#resigned.set(id, { term: consensus.term(), atMs: clock.monotonic() });
    if (kind === 'prefer') this.#gatherer.candidates.onHandOver(action.id);
    const successor = resigns || kind === 'prefer' ? members.find((each) => each.id === id)?.candidate : undefined;
    const fields = {
      ...(id !== undefined && { 'member-id': hexId(id) }),
      ...(successor && { 'member-priority': successor.priority, 'own-priority': priority }),
      ...(kind !== 'prefer' && { trouble: trouble.join() }),
    };
    let delayMs = kind === 'defragment' ? REPEAT_MS : 0;
    try {
      await perform(action, this.#parts);
      if (kind === 'raise') this.#schedule();
      const message = 'message' in action ? action.message : MESSAGES[kind];
      if (message !== undefined) logger[resigns || kind === 'raise' ? 'warn' : 'info'](message, fields);
    } catch (error) {
      // Without a leader, for example. If the action is still due then, it is repeated.
      if (kind === 'report-corrupt') logger.error(STILL_SERVES, { ...fields, error: String(error) });
      else logger.debug('an action of the autopilot has failed', { action: kind, ...fields, error: String(error) });
      delayMs = REPEAT_MS;
    }
    this.#repeatAtMs.set(key, clock.monotonic() + delayMs);
  }
}

/** Begins the action before its first `await`, while the facts still hold. */
async function perform(action: Action, parts: AutopilotParts): Promise<unknown> {
  const { consensus, driver, proposer, alarms, membership, database, quota, trouble, remote } = parts;
  switch (action.kind) {
    case 'raise':
      return consensus.raiseAlarm(action.id, action.alarm);
    case 'end':
      return consensus.endAlarm(action.id, action.alarm);
    case 'defragment':
      return quota.unlessDiskFull(() => database.defragment({ quick: true }));
    case 'hand-over':
    case 'prefer':
    case 'leave':
      return driver.transferLeadership(action.id);
    case 'step-down':
      return driver.stepDown();
    case 'promote':
      return proposer.proposeChange({ kind: 'promote', id: action.id, isUnasked: true });
    case 'resume':
      if (alarms.hasOf(consensus.memberId, CORRUPT)) await consensus.endAlarm(consensus.memberId, CORRUPT);
      return trouble.end('corruption');
    case 'report-corrupt': {
      const { id, revision } = action;
      if (id === consensus.memberId) return trouble.onContradicted(revision);
      return remote.reportCorrupt(membership.member(id)?.peerUrls ?? [], id, revision, REPORT_TIMEOUT_MS);
    }
  }
}
