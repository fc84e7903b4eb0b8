/*
 * Members of one cluster that hold different data. A majority is no evidence of which data is right: two members that
 * were started empty outvote the one that was restored.
 */
import { type Cluster, differ, type Member, type RunningMember } from '../clusters.js';
import { ctlStep, doing } from '../command.js';
import type { Finding, Step } from '../finding.js';
import { copyOf, DIFFERENT_DATA_GUIDE, isBlank, mergeSteps, onlyIf, replaceSteps, restoreSteps } from './data-steps.js';
import { alarmTexts, holdingsOf, labels, troubleText } from './text.js';

/** Finds members that refuse each other because they were not restored from the same data. */
export function differentOrigins(cluster: Cluster): Finding | undefined {
  const { members, running } = cluster;
  const refuses = ({ server }: Member, { id }: Member): boolean =>
    !server?.activePeers?.includes(id) &&
    (server?.report?.refusedPeers ?? []).some((each) => each.id === id && each.reason === 'origin');
  const refusals = running.flatMap((member) => {
    const refused = members.filter((other) => refuses(member, other));
    return refused.length === 0 ? [] : `${member.label} refuses ${labels(refused)} for this reason.`;
  });
  if (refusals.length === 0) return undefined;
  const majority = running.filter(({ server, isLearner }) => server.hasLeader && !isLearner);
  const others = members.filter(
    (member) => majority.length === 0 || majority.some((each) => refuses(each, member) || refuses(member, each)),
  );
  return {
    rule: 'different-origins',
    severity: 'critical',
    summary: 'The members hold different data: they were restored from different snapshots, or only some were restored',
    evidence: [...refusals, ...members.map(holdingsOf)],
    remedy: chooseData(cluster, majority, others, replaceRejected(cluster, majority, others)),
    guide: DIFFERENT_DATA_GUIDE,
  };
}

/** Replaces each of `others`. An empty majority serves again only a few seconds after all of them have stopped. */
export function replaceRejected(
  cluster: Cluster,
  majority: readonly RunningMember[],
  others: readonly Member[],
): (member: Member) => readonly Step[] {
  const waiting = cluster.running.find(({ server }) => server.waitingState === 'identity_conflict');
  const stopping =
    waiting === undefined
      ? []
      : [
          ...others.map(({ label }) => doing('stop', `Stop ${label} so that nothing restarts it`, { member: label })),
          doing('await-serving', `Wait until ${waiting.label} serves clients again, which takes a few seconds`, {
            member: waiting.label,
          }),
        ];
  return (member) => [...(member === others[0] ? stopping : []), ...replaceSteps(cluster, member, majority[0]?.server)];
}

/** Finds members that have applied entries which the leader lacks, as after a majority was started from old copies. */
export function aheadOfLeader(cluster: Cluster): Finding | undefined {
  const { members, running, health } = cluster;
  const leaders = running.filter(({ server }) => server.isLeader);
  const [leader] = leaders;
  // A leader that was just replaced or elected can be behind too, but it completes no linearizable read.
  const isConfirmed = [leader?.earlier, leader?.server].every((each) => each?.isLeader && each.isStalled === false);
  const committed = leader?.server.commitIndex;
  if (leaders.length !== 1 || !isConfirmed || committed === undefined) return undefined;
  const ahead = running.filter(({ earlier }) => (earlier?.appliedIndex ?? 0) > committed);
  if (ahead.length === 0) return undefined;
  const rest = running.filter((member) => !member.isLearner && !ahead.includes(member));
  const [majority, others] = rest.length >= health.needed ? [rest, ahead] : [[], members];
  const cutOff = ahead.filter(({ server }) => !server.hasLeader);
  const text = `Repair the connections of ${labels(cutOff)} only after a step below has moved the data directory aside. The leader could overwrite that data`;
  return {
    rule: 'ahead-of-leader',
    severity: 'critical',
    summary: `The members hold different data: the leader lacks entries that were applied by ${labels(ahead)}`,
    evidence: [
      `The leader has committed raft index ${committed}. Its data may come from an older copy.`,
      ...ahead.map(({ label, earlier }) => `${label} has applied raft index ${earlier!.appliedIndex}.`),
      ...members.map(holdingsOf),
    ],
    remedy: [
      ...(cutOff.length > 0 ? [doing('repair-links-later', text)] : []),
      ...chooseData(cluster, majority, others, (member) => replaceSteps(cluster, member, leader!.server)),
    ],
    guide: DIFFERENT_DATA_GUIDE,
  };
}

/** Whether the data of two members is equal; `undefined` if it cannot be compared. */
export function hasEqualData(a: RunningMember, b: RunningMember): boolean | undefined {
  // A status is not atomic, so its index and revision belong together only while nothing is written.
  const isIdle = ({ server, earlier }: RunningMember): boolean =>
    server.clusterId !== undefined && server.revision === earlier?.revision;
  const isLevel =
    a.server.appliedIndex === b.server.appliedIndex && a.earlier?.appliedIndex === b.earlier?.appliedIndex;
  if (isIdle(a) && isIdle(b) && isLevel && differ(a.server.revision, b.server.revision)) return false;
  const [x, y] = [a.server.hash, b.server.hash];
  if (!x || !y || x.revision !== y.revision || x.compactRevision !== y.compactRevision) return undefined;
  // Releases of etcd differ in what a compaction keeps.
  return x.value === y.value || (x.compactRevision > 0 && a.server.version !== b.server.version ? undefined : false);
}

/** Finds the alarm CORRUPT, members that report corruption, and members whose hashes differ. */
export function* checkData(cluster: Cluster): Iterable<Finding> {
  const { members, running, health } = cluster;
  const contradicting = (member: RunningMember): readonly RunningMember[] =>
    running.filter((other) => hasEqualData(member, other) === false);
  const alarms = alarmTexts(cluster, 'CORRUPT');
  const reporting = running.filter(({ trouble }) => trouble.includes('corruption'));
  const differs = running.some((member) => contradicting(member).length > 0);
  if (alarms.length + reporting.length === 0 && !differs) return;
  const isInMajority = (member: RunningMember): boolean =>
    running.filter((other) => !other.isLearner && hasEqualData(member, other)).length >= health.needed;
  const minority = running.filter((member) => reporting.includes(member) || contradicting(member).some(isInMajority));
  const rest = running.filter((member) => !member.isLearner && !minority.includes(member));
  const isRestAgreed = rest.every((member) => contradicting(member).every((other) => minority.includes(other)));
  const replace = (member: Member): readonly Step[] => {
    const [text, via] = [`Give ${member.label} that data. Its old files are kept`, rest[0]?.server];
    return member.server?.kontikiVersion && via?.kontikiVersion
      ? [ctlStep(text, via, ['member', 'rebuild', '--wait', member.id])]
      : replaceSteps(cluster, member, via);
  };
  const remedyOf = (): readonly Step[] => {
    if (minority.length > 0 && isRestAgreed && rest.length >= health.needed)
      return chooseData(cluster, rest, minority, replace);
    if (differs && running.length === members.length) return chooseData(cluster, [], members, replace);
    const text =
      'Start any stopped members, and find out which data is right, as the guide describes. Until then, remove no member and leave any alarm raised';
    return [...running.flatMap((member) => copyOf(cluster, member).steps), { text }];
  };
  yield {
    rule: 'corrupt-data',
    severity: 'critical',
    summary:
      reporting.length > 0
        ? `The data of ${labels(reporting)} is damaged, or differs from that of the others`
        : differs
          ? 'The members hold different data. The cause is unknown'
          : 'The alarm CORRUPT stops writes. The cause is unknown',
    evidence: [
      ...alarms,
      ...reporting.map((member) => troubleText(member, 'corruption')),
      ...members.map(holdingsOf),
      ...running.flatMap(({ label, server: { hash } }) =>
        hash ? `${label} has the hash ${hash.value} at revision ${hash.revision}.` : [],
      ),
    ],
    remedy: remedyOf(),
    guide: reporting.length === 0 && differs ? DIFFERENT_DATA_GUIDE : 'docs/guides/damaged-member.md',
  };
}

/**
 * Copies every version of the data, and gives all members one of them. The operator chooses it, unless one side has
 * never had a key.
 * @param majority  voters that agree and work without the others; empty if there is no such majority
 * @param alwaysAsks  whether empty data may be what the operator wants, as after a reset
 */
export function chooseData(
  cluster: Cluster,
  majority: readonly RunningMember[],
  others: readonly Member[],
  replace: (member: Member) => readonly Step[],
  alwaysAsks = false,
): readonly Step[] {
  const [first] = majority;
  const ofMajority = first === undefined ? [] : [copyOf(cluster, first)];
  const candidates = others.filter((member) => !isBlank(member)).map((member) => copyOf(cluster, member));
  const copies = [...ofMajority, ...candidates];
  const copying = copies.flatMap(({ steps }) => steps);
  const merges = candidates.map((copy) => mergeSteps(copy, first?.server));
  // The preview comes before the replacement, and the import after it, because an alarm may block writes until then.
  const keepMajority = [
    ...merges.flatMap((steps) => steps.slice(0, 1)),
    ...others.flatMap(replace),
    ...merges.flatMap((steps) => steps.slice(1)),
  ];
  if (first !== undefined && candidates.length === 0) return [...copying, ...keepMajority];

  const [only] = candidates.length === 1 ? candidates : [];
  const restore = [
    ...restoreSteps(cluster, only?.database ?? 'CHOSEN_COPY'),
    ...ofMajority.flatMap((copy) => mergeSteps(copy, first?.server)),
  ];
  const stop = 'Stop the clients, and run this command again if any has written meanwhile';
  if (!alwaysAsks && only?.member.server?.keys && only.member.trouble.length === 0 && majority.every(isBlank)) {
    return [
      doing('stop-clients', `Keep the data of ${only.member.label}: no other member has any. ${stop}`),
      ...copying,
      ...restore,
    ];
  }
  const paths = candidates.map(({ member, database }) => `${database} for ${member.label}`).join(', ');
  const choice = doing(
    'decide',
    `Choose the data to keep, by what each member holds. Neither a majority nor a higher revision proves that it is right${only ? '' : `. CHOSEN_COPY is ${paths || 'your snapshot'}`}`,
  );
  if (first === undefined) {
    const rescue = { text: 'Keep the other copies. The guide shows how to list and recover their keys' };
    return [doing('stop-clients', stop), ...copying, choice, ...restore, rescue];
  }
  return [
    doing('stop-clients', `Stop the clients, unless you already know that you keep the data of ${labels(majority)}`),
    ...copying,
    choice,
    ...onlyIf(
      'keep-majority',
      `you keep the data of ${labels(majority)}${first.server.keys === 0 ? ' (no keys)' : ''}`,
      keepMajority,
    ),
    ...onlyIf(
      'keep-other',
      `you keep the data of ${candidates.map(({ member }) => member.label).join(' or ')}`,
      restore,
    ),
  ];
}
