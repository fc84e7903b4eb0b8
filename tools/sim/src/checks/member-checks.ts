import { hexId } from '@kontiki/cluster';
import { decodeRequest } from '@kontiki/datadir';
import { all } from '@kontiki/mvcc';
import type { Applied, AsyncStateMachine, Entry, LogWriter, Message, RecoveredLog } from '@kontiki/raft';
import type { LocalMember } from 'kontiki/internal';
import type { Process } from '../world/host.js';
import type { ClusterChecks } from './cluster-checks.js';
import { bytesIn } from './held-bytes.js';
import { versionOf } from './key-model.js';

/** Follows one process of a member through its ports, and tells the checks of the cluster what it does. */
export class MemberChecks {
  readonly #cluster: ClusterChecks;
  readonly #process: Process;
  readonly #onId: (id: bigint) => void;
  #id = 0n;
  #member!: LocalMember;

  constructor(cluster: ClusterChecks, process: Process, onId: (id: bigint) => void) {
    this.#cluster = cluster;
    this.#process = process;
    this.#onId = onId;
  }

  connected(memberId: bigint, clusterId: bigint): void {
    if (!this.#process.life.alive) return;
    this.#id = memberId;
    this.#onId(memberId);
    if ((this.#cluster.clusterId ??= clusterId) === clusterId) return;
    this.#cluster.world.fail('one cluster', `${this.#process.host.name} belongs to the cluster ${hexId(clusterId)}`);
  }

  runs(member: LocalMember): void {
    const { host, life } = this.#process;
    const { world, raft } = this.#cluster;
    this.#member = member;
    if (!life.alive) return;
    const index = member.driver.applied.value;
    world.note(host.name, `runs as ${hexId(this.#id)} (${this.#id}), from entry ${index}`);
    if (this.#cluster.adoptsNextMember) world.guard('reference model', () => this.#adopt(index));
    this.#checkRevision(index);
    member.leadership.onChange(({ isLeader }) => {
      if (!isLeader || !life.alive) return;
      world.note(host.name, `leads term ${member.leadership.term}`);
      raft.leads(this.#id, member.leadership.term);
      world.reach(host, 'new leader');
    });
    member.trouble.onChange((kind, hasBegun) => {
      if (kind === 'corruption' && hasBegun && life.alive) world.reach(host, 'corruption noticed');
    });
  }

  sent(message: Message): void {
    this.#cluster.raft.sent(this.#id, message);
  }

  logWriter(writer: LogWriter, recovered: RecoveredLog): LogWriter {
    const { life } = this.#process;
    return life.alive ? this.#cluster.raft.opened(this.#id, recovered, writer, life) : writer;
  }

  stateMachine<Outcome>(machine: AsyncStateMachine<Outcome>): AsyncStateMachine<Outcome> {
    const { life } = this.#process;
    return {
      admits: (change) => machine.admits!(change),
      apply: (entries) => (life.alive ? this.#apply(machine, entries) : machine.apply(entries)),
      applyChange: (entry, ...rest) => {
        if (life.alive) this.#cluster.raft.applies(this.#id, entry);
        const applied = machine.applyChange!(entry, ...rest);
        if (life.alive) this.#changed(entry);
        return applied;
      },
      restore: async (snapshot) => {
        await machine.restore(snapshot);
        if (life.alive) this.#checkRevision(snapshot.meta.index);
      },
    };
  }

  /** Makes the state of this member after the entry `index` the start of the history. */
  #adopt(index: number): void {
    const { raft, model, results } = this.#cluster;
    const { store, leases } = this.#member;
    this.#cluster.adoptsNextMember = false;
    raft.adopt(this.#id, index);
    model.keys.adopt(store, store.range(all()).kvs.map(versionOf));
    for (const { id } of leases.list(0)) model.leases.add(id);
    results[index] = { revision: store.revision, error: undefined };
    this.#recordRoster(index);
  }

  /** Entries that no member has applied are applied one by one, so that the model learns the verdict on each. */
  #apply<Outcome>(
    machine: AsyncStateMachine<Outcome>,
    entries: readonly Entry[],
    applied: Applied<Outcome>[] = [],
  ): ReturnType<AsyncStateMachine<Outcome>['apply']> {
    const { raft } = this.#cluster;
    for (let at = 0; at < entries.length;) {
      const knownEnd = entries.findLastIndex(({ index }) => index <= raft.committed.last) + 1;
      const part = entries.slice(at, Math.max(at + 1, knownEnd));
      at += part.length;
      for (const entry of part) raft.applies(this.#id, entry);
      const results = machine.apply(part);
      if ('then' in results) {
        return results.then((late) => {
          if (!this.#process.life.alive) return late;
          this.#applied(part, late);
          return this.#apply(machine, entries.slice(at), [...applied, ...late]);
        });
      }
      this.#applied(part, results);
      applied.push(...results);
    }
    return applied;
  }

  /** @param entries  that another member has applied, or one that none has */
  #applied<Outcome>(entries: readonly Entry[], applied: readonly Applied<Outcome>[]): void {
    const { raft, results, model, world } = this.#cluster;
    const { host } = this.#process;
    const last = entries.at(-1)!;
    const isFirst = last.index > raft.committed.last;
    for (const entry of entries) raft.applied(this.#id, entry, this.#member.leadership.term);
    if (isFirst) {
      const error = errorOf(applied[0]?.outcome);
      raft.commits(last, this.#cluster.fewestVoters);
      const request = last.data.length > 0 ? decodeRequest(last.data) : undefined;
      if (request !== undefined) model.apply(request, error);
      if (request?.clusterMemberAttrSet !== undefined) this.#recordRoster(this.#cluster.roster.index);
      this.#recordResult(last, error);
      host.onCommit?.();
    } else if (entries[0]!.index > raft.committed.adopted) {
      const builtBytes = bytesIn(applied);
      if (builtBytes > 0) world.fail('bounded memory', `${host.name} builds results of ${builtBytes} bytes in apply`);
      const errors = applied.flatMap(({ outcome }) => errorOf(outcome) ?? []);
      const expected = entries.flatMap(({ index }) => results[index]!.error ?? []);
      if (errors.join() !== expected.join())
        world.fail('equal members', `${host.name} rejects entries with [${errors}], others with [${expected}]`);
    }
    this.#checkRevision(last.index);
  }

  #changed(entry: Entry): void {
    const cluster = this.#cluster;
    const { host } = this.#process;
    const { membership, leadership } = this.#member;
    const isFirst = entry.index > cluster.raft.committed.last;
    cluster.raft.applied(this.#id, entry, leadership.term);
    if (!isFirst) return;
    this.#recordResult(entry, undefined);
    this.#recordRoster(entry.index);
    const names = membership
      .list()
      .map(({ peerUrls, isLearner }) => `${peerUrls[0]!.split(/\W+/)[1]}${isLearner ? '?' : ''}`);
    cluster.world.note(host.name, `applies entry ${entry.index}: the members are ${names.sort().join(' ')}`);
    cluster.world.reach(host, 'members changed');
  }

  #recordRoster(index: number): void {
    const { membership } = this.#member;
    const cluster = this.#cluster;
    cluster.roster = { index, members: membership.list(), rebuilds: membership.rebuilds() };
    const { additions, model } = cluster;
    for (const { id } of membership.list()) {
      if (!additions.has(id)) additions.set(id, { revision: model.keys.revision, auth: model.auth.length - 1 });
    }
    // The founders are added one by one.
    if (index > cluster.fewestVoters) cluster.fewestVoters = Math.min(cluster.fewestVoters, membership.voters().length);
  }

  #recordResult({ index, term, data }: Entry, error: string | undefined): void {
    const { results, model, world } = this.#cluster;
    results[index] = { revision: model.keys.revision, error };
    world.record('applied', index, term, data.length, error);
  }

  /** An entry that is lost or applied twice, in a crash or with a snapshot, shows in the revision. */
  #checkRevision(index: number): void {
    const { results, raft, world } = this.#cluster;
    const { revision } = this.#member.store;
    const expected = index === 0 ? 1 : results[index]?.revision;
    if (revision === expected || index < raft.committed.adopted) return;
    world.fail(
      'equal members',
      `${this.#process.host.name} has revision ${revision} after entry ${index}, not ${expected}`,
    );
  }
}

/** The code of the error in an outcome of the server's state machine. */
function errorOf(outcome: unknown): string | undefined {
  const { error } = (outcome ?? {}) as { readonly error?: { readonly code?: string; readonly condition?: string } };
  return error && (error.code ?? error.condition);
}
