/** An alarm stops the writes of the whole cluster. So it needs confirmed evidence, and a healthy majority ends it. */
import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import type { rpc } from '@kontiki/proto';
import { WHOLE_CLUSTER } from '../maintenance/compare-hashes.js';
import { DISK_RESUME_BYTES } from '../maintenance/space-monitor.js';
import { type Action, type AlarmFacts, confirmed, type Facts, majority, votersOf } from './facts.js';

/** Below this share of the quota an alarm would not come again at once. */
const RESUME_SHARE = 0.9;
/** A defragmentation must free at least the difference to {@link RESUME_SHARE}. */
const DEFRAGMENT_SHARE = 0.8;
/** Whoever has raised an alarm can see it for at least this time. */
const MIN_ACTIVE_MS = 1000;
const AT_QUOTA =
  'the database has reached its quota: delete keys and compact; --emergency-compaction-retention compacts history automatically';

export function* decideAlarms(facts: Facts): Iterable<Action> {
  for (const action of [...ownSpace(facts), ...ownData(facts), ...comparedData(facts), ...orphaned(facts)]) {
    const active = 'alarm' in action ? find(facts, action.id, action.alarm) : undefined;
    if (action.kind === 'raise' && active !== undefined) continue;
    const mayEnd = active !== undefined && (active.activeMs >= MIN_ACTIVE_MS || active.owner === 'removed');
    if (action.kind !== 'end' || mayEnd) yield action;
  }
}

function* ownSpace(facts: Facts): Iterable<Action> {
  const { self, disk, database } = facts;
  const isVoter = votes(facts, self);
  // As in etcd. The quota of a learner concerns only itself.
  if (facts.hasRefusedWrite && isVoter) yield raise(self, NOSPACE, AT_QUOTA);
  if (!facts.recoversFromNoSpace || disk.availableBytes === undefined) return;
  const isBelowQuota = isClearlyBelowQuota(facts);
  const fits = disk.availableBytes >= DISK_RESUME_BYTES + database.inUseBytes;
  // Also without an alarm, or the next write at this member would raise one.
  if (!isBelowQuota && fits && database.inUseBytes <= DEFRAGMENT_SHARE * database.quotaBytes) {
    yield { kind: 'defragment' };
  }
  const space = disk.isDiskLow ? majority(facts, 'low_space') : 'healthy';
  if (isVoter && space === 'troubled' && !facts.alarmed.includes('low_space')) {
    yield raise(self, NOSPACE, 'no majority of the voters has space on its disk: writes are rejected until one has');
  } else if (!isVoter || (isBelowQuota && space === 'healthy')) {
    // A learner has an alarm only from an earlier release.
    yield end(self, NOSPACE, 'there is space again: the alarm NOSPACE has ended');
  }
}

function* ownData(facts: Facts): Iterable<Action> {
  const { self } = facts;
  if (!facts.trouble.includes('corruption')) return;
  if (facts.isDataMended) return yield { kind: 'resume' };
  if (!votes(facts, self)) return;
  const data = majority(facts, 'corruption');
  if (data === 'healthy' && !facts.keepsCorruptAlarm) {
    yield end(self, CORRUPT, 'a majority of the voters has sound data: the alarm CORRUPT has ended');
  } else if (data === 'troubled' && !facts.alarmed.includes('corruption')) {
    yield raise(self, CORRUPT, 'no majority of the voters has sound data: writes are rejected');
  }
}

function* comparedData(facts: Facts): Iterable<Action> {
  if (facts.finding === undefined || facts.office === undefined) return;
  const { isSplit, corrupt, sound, unknown, revision, raisesAlarms, isWholeHistory } = facts.finding;
  if (isSplit) yield raise(WHOLE_CLUSTER, CORRUPT, 'the voters have different data: writes are rejected');
  for (const id of corrupt) {
    if (raisesAlarms && votes(facts, id)) yield raise(id, CORRUPT, 'a voter has other data: writes are rejected');
    yield { kind: 'report-corrupt', id, revision };
  }
  if (isWholeHistory && sound.length > 0 && !unknown.some((id) => votes(facts, id))) {
    yield end(
      WHOLE_CLUSTER,
      CORRUPT,
      'a majority of the voters has equal data: the alarm CORRUPT of the cluster has ended',
    );
  }
}

/** Alarms that their member cannot end. One whose id never was a member's is an operator's choice, and stays. */
function* orphaned(facts: Facts): Iterable<Action> {
  for (const { memberID: id, alarm, owner } of facts.alarms) {
    // Not only the leader, which may be an etcd.
    if (owner === 'removed' && votes(facts, facts.self))
      yield end(id, alarm, 'the alarm of a removed member has ended');
    if (alarm !== NOSPACE || !facts.recoversFromNoSpace || facts.office === undefined) continue;
    if (owner === 'restored') {
      // No later start could tell it from an operator's, so the leader takes it over.
      yield isClearlyBelowQuota(facts) || find(facts, facts.self, NOSPACE) !== undefined
        ? end(id, alarm, 'the alarm NOSPACE of a member of the snapshot has ended')
        : raise(facts.self, alarm, 'the restored database is at its quota: writes are rejected');
    } else if (isStuck(facts, id) && isClearlyBelowQuota(facts) && majority(facts, 'low_space') === 'healthy') {
      // If that member still has a reason, it raises the alarm again.
      yield end(id, alarm, 'a majority of the voters has space: the alarm NOSPACE of another member has ended');
    }
  }
}

/** Whether another member may be unable to learn of its alarm, or to reach the majority that has space. */
function isStuck({ members, self }: Facts, id: bigint): boolean {
  const member = members.find((each) => each.id === id && id !== self);
  const report = confirmed(member?.report) ?? [];
  if (report === 'silent' || confirmed(member?.keepsUp) === false) return true;
  return report.includes('disk_stall') || report.includes('low_space');
}

function isClearlyBelowQuota({ database }: Facts): boolean {
  return database.sizeBytes <= RESUME_SHARE * database.quotaBytes;
}

function find({ alarms }: Facts, id: bigint, alarm: rpc.AlarmType): AlarmFacts | undefined {
  return alarms.find((each) => each.memberID === id && each.alarm === alarm);
}

const votes = (facts: Facts, id: bigint): boolean => votersOf(facts).some((voter) => voter.id === id);
const raise = (id: bigint, alarm: rpc.AlarmType, message: string): Action => ({ kind: 'raise', id, alarm, message });
const end = (id: bigint, alarm: rpc.AlarmType, message: string): Action => ({ kind: 'end', id, alarm, message });
