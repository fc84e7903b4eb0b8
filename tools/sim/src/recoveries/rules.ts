import { ClusterBootstrapError, isRestoredOrigin, type Membership } from '@kontiki/cluster';
import { MemberRemovedError } from '@kontiki/datadir';
import type { MemberProcess } from '../cluster/member-process.js';
import type { World } from '../world/world.js';
import type { Exception } from './exceptions.js';
import { type Directory, History, type Write } from './history.js';
import { remediesOf } from './remedies.js';
import type { Site, SiteEvents } from './site.js';

/** Members that have been able to reach each other for so long know of each other. */
const CONTACT_MS = 4000;
/** Two sides may both refuse for so long, while one finds out that the other does. */
const STANDOFF_MS = 20_000;

/** As the manual states it. The product's own function would excuse its mistakes. */
function revisionByClock(nowMs: number): number {
  return 100 * (nowMs - Date.UTC(2027, 0));
}

/** What a process has done so far. */
interface Service {
  firstAckMs?: number;
  lastAckMs?: number;
  /** The member that was restored alone, for which it has refused clients, with its directory at that time. */
  yieldedTo?: readonly [Site, Directory] | undefined;
  /** The leases that it has had. */
  readonly leases: Set<bigint>;
}

/** Checks the seven rules of recoveries, from what clients get and what members have. */
export class Rules implements SiteEvents {
  readonly histories: History[] = [];
  /** When a partition has last begun or ended. */
  networkChangedMs = 0;
  isPartitioned = false;
  readonly #world: World;
  readonly #sites: readonly Site[];
  readonly #services: WeakMap<MemberProcess, Service> = new WeakMap();
  /** Of every process that has run. */
  readonly #memberships: Membership[] = [];
  #standoffMs: number | undefined;

  constructor(world: World, sites: readonly Site[]) {
    this.#world = world;
    this.#sites = sites;
  }

  begin(kind: History['kind'], parent?: History, revision?: number): History {
    const history = new History(`history ${this.histories.length + 1}`, kind, this.#world.nowMs, parent, revision);
    this.histories.push(history);
    return history;
  }

  except(exception: Exception): void {
    this.#world.count(`exception ${exception}`);
    this.#world.note('exception', exception);
  }

  opened({ name, directory, member }: Site): void {
    if (directory.wasTold) this.#world.fail('keeps what it has learnt', `${name} was told of its removal, and runs`);
    if (directory.isExported) this.#world.fail('no lost write', `${name} runs on data that etcd has gone on with`);
    if (directory.awaitsRevision) directory.history!.beganMs = this.#world.nowMs;
    directory.awaitsRevision = false;
    this.#memberships.push(member!.membership);
    const { history: parent, forcedAt } = directory;
    if (forcedAt === undefined) return;
    const history = this.begin('forced', parent, forcedAt);
    Object.assign(directory, { history, forcedAt: undefined });
    // A member that has all writes goes on with its revisions, and so with whatever is wrong with them.
    if (member!.store.revision >= forcedAt + 1000) return;
    history.beganMs = parent?.beganMs ?? history.beganMs;
    history.mayReuseRevisions = Boolean(directory.isCopy || parent?.isRolledBack !== false || parent.mayReuseRevisions);
  }

  ended({ name, directory }: Site, error: Error, process: MemberProcess): void {
    const { member } = process;
    const isRemoval = error instanceof MemberRemovedError;
    const identity = member?.membership.identity;
    // A member that has no identity yet cannot tell who has removed it, and records nothing.
    const isOwn = (each: Membership): boolean => identity === undefined || each.identity === identity;
    const isOwnRemoval =
      member !== undefined &&
      this.#memberships.some((each) => isOwn(each) && each.isRemoved(member.consensus.memberId));
    if (isRemoval && isOwnRemoval && identity !== undefined && !error.rejoins) directory.wasTold = true;
    const mayHaveLostData = directory.isCopy || directory.history?.isRolledBack !== false;
    if (this.#serviceOf(process).firstAckMs !== undefined && !(isRemoval ? isOwnRemoval : mayHaveLostData)) {
      this.#world.fail('no stop by a stranger', `${name} was serving, and has stopped: ${error.message}`);
    }
    // A member that cannot join tries again at its next start.
    if (isRemoval || error instanceof ClusterBootstrapError || remediesOf(error).length > 0) return;
    this.#world.fail('a step ends each refusal', `${name} names none: ${error.message}`);
  }

  /** A process has acknowledged a write to the only writer. */
  acknowledged(site: Site, process: MemberProcess, write: Write): void {
    const history = this.#historyOf(site, process);
    const service = this.#serviceOf(process);
    if (service.firstAckMs === undefined) this.#checkBeginning(site, process, history);
    service.firstAckMs ??= this.#world.nowMs;
    service.lastAckMs = this.#world.nowMs;
    const { store, membership } = process.member!;
    const lost = history.writes.find(({ key, revision }) => store.modRevision(key) !== revision);
    if (lost !== undefined && !history.isRolledBack) {
      this.#world.fail('no lost write', `${site.name} lacks ${lost.key} of ${history.name}`);
    }
    this.#checkWatchers(site, process, history, write);
    const [only, other] = membership.list();
    if (service.firstAckMs === service.lastAckMs && other === undefined && only?.peerUrls[0] !== site.peerUrl) {
      this.#world.fail('recovery', `${site.name} would send a new member to ${only?.peerUrls}`);
    }
    history.writes.push(write);
    history.last = write;
    site.directory.revision = Math.max(site.directory.revision, write.revision);
  }

  /** To be called several times a second. */
  poll(): void {
    for (const { name, directory, process } of this.#sites) {
      if (process?.member === undefined || process.member.store.paused) continue;
      const { store, leases, consensus } = process.member;
      directory.revision = Math.max(directory.revision, store.revision);
      if (process.gate?.state === 'identity_conflict') this.#noteYield(process);
      const had = this.#serviceOf(process).leases;
      for (const [id, untilMs] of directory.history?.leases ?? []) {
        if (leases.has(id)) had.add(id);
        else if (had.delete(id) && consensus.isLeader && this.#world.nowMs < untilMs) {
          this.#world.fail(
            'leases',
            `${name} has ended lease ${id} ${Math.round(untilMs - this.#world.nowMs)} ms early`,
          );
        }
      }
    }
    this.#checkStandoff();
  }

  #historyOf({ directory }: Site, process: MemberProcess): History {
    const { identity } = process.member!.membership;
    const { leader: leaderId } = process.member!.consensus.raft();
    const leader = this.#sites.find(
      ({ member }) => member?.consensus.memberId === leaderId && member.membership.identity === identity,
    );
    directory.history ??= leader?.directory.history;
    if (directory.history !== undefined) return directory.history;
    const history = this.begin('founded');
    history.mayReuseRevisions = true;
    if (this.histories.length > 1) this.except('All disks of a majority are empty');
    for (const { member, directory: other } of this.#sites) {
      if (member !== undefined && member.membership.identity === identity) other.history ??= history;
    }
    return history;
  }

  /** Rule 1: a watcher of this or any earlier history gets every later change, or an error. */
  #checkWatchers({ name }: Site, { member, process }: MemberProcess, history: History, write: Write): void {
    const { store } = member!;
    for (const earlier of this.histories) {
      const seen = earlier.last;
      if (seen === undefined || earlier.beganMs > history.beganMs || history.isRolledBack) continue;
      if (earlier !== history && history.mayReuseRevisions) continue;
      const isContinued = store.modRevision(seen.key) === seen.revision;
      if (write.revision > seen.revision && (isContinued || store.compactedRevision > seen.revision + 1)) continue;
      if (earlier !== history && revisionByClock(process.clock.now()) < seen.revision) {
        history.mayReuseRevisions = true;
        this.except('The clock is behind the revisions');
      } else {
        const from = `revision ${seen.revision} of ${earlier.name}`;
        this.#world.fail('no silent gap', `${name} is at revision ${write.revision} of ${history.name}, after ${from}`);
      }
    }
  }

  #noteYield(process: MemberProcess): void {
    if (process.member!.peerGuard.mayBeWiped) return;
    const [other, ...more] = this.#sites.filter(
      (each) => each.process?.gate?.state === 'serving' && isRestoredAlone(each) && lists(process.member!, each),
    );
    if (other !== undefined && more.length === 0) this.#serviceOf(process).yieldedTo ??= [other, other.directory];
  }

  /** Rule 4: of two histories that can reach each other, only one begins to serve. */
  #checkBeginning(site: Site, process: MemberProcess, history: History): void {
    const { member, startedMs } = process;
    const [successor, itsDirectory] = this.#serviceOf(process).yieldedTo ?? [];
    if (successor?.directory === itsDirectory && successor !== undefined && lists(member!, successor)) {
      this.#world.fail('one side serves', `${site.name} has yielded to ${successor.name}, and begins to serve`);
    }
    for (const other of this.#sites) {
      const { firstAckMs = Infinity, lastAckMs = 0 } = other.process ? this.#serviceOf(other.process) : {};
      const hasServedThroughout = firstAckMs < startedMs && this.#world.nowMs - lastAckMs < CONTACT_MS;
      if (!hasServedThroughout || other.directory.history === history) continue;
      if (other.member!.membership.identity === member!.membership.identity) {
        this.except('A member is forced while others still run, or start later');
        continue;
      }
      const isFirstService = history.kind !== 'forced' && history.last === undefined && !site.directory.isCopy;
      const isNew = isRestoredAlone(site) && isFirstService;
      const knows = isNew ? site.clusterFlags.some((flag) => flag.includes(other.peerUrl)) : lists(member!, other);
      if (!knows || this.isPartitioned || this.networkChangedMs > startedMs - CONTACT_MS) {
        this.except('The two sides do not reach each other');
      } else if (!isNew && !isRestoredAlone(other)) {
        this.except('Members of an earlier history start while the later one is down, or has several members');
      } else this.#world.fail('one side serves', `${site.name} begins to serve beside ${other.name}`);
    }
  }

  /** Rule 4: both sides never refuse together. */
  #checkStandoff(): void {
    const inState = (state: string): Site[] => this.#sites.filter(({ process }) => process?.gate?.state === state);
    const [[restored], [old]] = [inState('restored_alone'), inState('identity_conflict')];
    const isServed = this.#sites.some(({ process }) => process?.gate?.state === 'serving');
    if (restored === undefined || old === undefined || isServed) return void (this.#standoffMs = undefined);
    this.#standoffMs ??= this.#world.nowMs;
    // No member serves, so a successor that it has met is gone.
    if (old.member!.peerGuard.mayBeWiped || old.member!.peerGuard.hasMetSuccessor) {
      if (this.#standoffMs === this.#world.nowMs)
        this.except('Members that refuse clients meet a restored one that has not served yet');
    } else if (this.#world.nowMs - this.#standoffMs > STANDOFF_MS) {
      this.#world.fail('one side serves', `${restored.name} and ${old.name} both refuse`);
    }
  }

  #serviceOf(process: MemberProcess): Service {
    return this.#services.getOrInsertComputed(process, () => ({ leases: new Set() }));
  }
}

function isRestoredAlone({ member }: Site): boolean {
  return isRestoredOrigin(member!.peerGuard.profile().origin) && member!.membership.list().length === 1;
}

/** Whether a member has a voter at the address of a machine. */
function lists({ membership }: { readonly membership: Membership }, { peerUrl }: Site): boolean {
  return membership.voters().some(({ peerUrls }) => peerUrls.includes(peerUrl));
}
