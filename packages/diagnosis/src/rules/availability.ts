import type { Cluster, Member } from '../clusters.js';
import { ctlStep, doing, shellWords, when } from '../command.js';
import type { Finding, Step } from '../finding.js';
import { DIFFERENT_DATA_GUIDE, onlyIf, replaceSteps, snapshotStep } from './data-steps.js';
import { bestServer, failuresOf, holdingsOf, labels } from './text.js';

/** Finds a lost quorum, and members that are down, have never started or do not serve. */
export function checkAvailability(cluster: Cluster): readonly Finding[] {
  const { disconnected, unstarted } = cluster.health;
  return [
    ...checkQuorum(cluster),
    ...disconnected.map((member) => memberDown(cluster, member)),
    ...unstarted.map((member) => memberUnstarted(cluster, member)),
    ...checkServing(cluster),
    ...checkShape(cluster),
  ];
}

function checkQuorum(cluster: Cluster): readonly Finding[] {
  const { hasLeader, hasList, running, health } = cluster;
  const { voters, connected, needed, isQuorumLost } = health;
  // A linearizable read that has succeeded proves a quorum. Without the list, learners count as voters.
  const isProven = running.some(({ server }) => server.isStalled === false) || (hasLeader && !hasList);
  if (isProven || (!isQuorumLost && (hasLeader || running.length === 0))) return [];
  const evidence = [
    hasList
      ? `${connected} of ${voters} voters respond, and ${needed} are needed.`
      : `Members that are known to run: ${connected}. The member list cannot be read.`,
    ...running.map(
      ({ label, server }) =>
        `${label} has ${server.hasLeader ? 'a' : 'no'} leader, and is at raft index ${server.commitIndex ?? 'unknown'}.`,
    ),
    ...running.map(holdingsOf),
  ];
  const common = { severity: 'critical', evidence, guide: 'docs/guides/lose-the-quorum.md' } as const;
  if (!isQuorumLost && hasList) {
    const text = 'Repair the connections between the members. Remove no member, and force no new cluster';
    const summary = 'There is no leader although a majority runs, so writes fail';
    return [{ rule: 'no-leader', ...common, summary, remedy: [{ text }] }];
  }
  const missing = [...health.disconnected, ...health.unstarted].filter(({ isLearner }) => !isLearner);
  const cause =
    missing.length > 0 && missing.every(({ isStarted }) => !isStarted)
      ? `, because ${labels(missing)} was added as a voter and has never started`
      : '';
  const remedy = [
    doing(
      'start-missing',
      `Start ${labels(missing) || 'the other members'}, or repair the network. This loses no data`,
    ),
    ...lastResort(cluster, missing),
  ];
  return [{ rule: 'quorum-lost', ...common, summary: `The quorum is lost and writes fail${cause}`, remedy }];
}

function lastResort(cluster: Cluster, missing: readonly Member[]): readonly Step[] {
  const isStopped = ({ isStarted, endpoints, peers }: Member): boolean =>
    !isStarted || (peers.length > 0 && [...endpoints, ...peers].every(({ failure }) => failure?.kind === 'refused'));
  const survivor = cluster.running.find(({ server }) => server === bestServer(cluster));
  const isAllKnown = cluster.hasList && cluster.members.every((member) => member.server || isStopped(member));
  if (survivor === undefined || survivor.isLearner || survivor.server.waitingState === 'joining' || !isAllKnown) {
    const text =
      'Force nothing yet: the other members may be running as a majority that cannot be reached from here. Check on their machines, and only if their data is lost, run `kontikictl cluster recover`, or without a cluster folder follow the guide';
    return [{ text }];
  }
  const again = survivor.server.forcesNewCluster
    ? '. That flag is set already: delete member/snap/forced.json in its data directory first, if it exists'
    : '';
  return [
    when(
      'never-starts',
      doing(
        'force',
        `Only if ${labels(missing)} can never be started, and you have made sure that they run nowhere else: stop all members, copy their data directories, and start ${survivor.label} once with --force-new-cluster. With a cluster folder, run \`kontikictl cluster recover\` instead. Writes that only the lost members had are gone then${again}`,
        { member: survivor.label },
      ),
    ),
  ];
}

function memberDown(cluster: Cluster, member: Member): Finding {
  const { label, id, endpoints, peers } = member;
  const kinds = [...endpoints, ...peers].map(({ failure }) => failure?.kind);
  const [state, text, isStopped] =
    peers.some(({ members }) => members !== undefined) || kinds.includes('tls')
      ? [
          'runs, but has not joined the cluster',
          'Resolve the other findings, and look for errors about peers in its log',
        ]
      : kinds.includes('silent')
        ? [
            'accepts connections but does not respond: it is frozen or overloaded, or has not reached its peers since its start',
            'Check its process, disk and log. Resume it, or restart it with its data',
          ]
        : kinds.includes('dns')
          ? [
              'is unreachable: its stored host name does not resolve',
              'Start it with its data, and repair its DNS record',
            ]
          : kinds.includes('refused')
            ? [
                'is down: nothing listens at its stored addresses',
                'Start it again with its data. If it exits, the end of its log says why, and `kontikictl verify DATA_DIR` checks its files',
                true,
              ]
            : ['is down, or cut off by the network', 'Start it again with its data, or repair the network'];
  const server = bestServer(cluster);
  const works = cluster.hasLeader && !cluster.health.isQuorumLost;
  const changes: readonly Step[] = [
    when(
      'address-changed',
      ctlStep('If it has moved to another address, store that address', server, [
        'member',
        'update',
        id,
        '--peer-urls=NEW_PEER_URL',
      ]),
    ),
    when(
      'cannot-start',
      `If it cannot start, read its log. Its data is lost if its disk is gone, wiped or damaged. If its data only differs from that of the others, follow ${DIFFERENT_DATA_GUIDE}`,
    ),
    ...onlyIf('data-lost', 'its data is lost', [
      snapshotStep(cluster, server),
      ...replaceSteps(cluster, member, server),
    ]),
  ];
  return {
    rule: 'member-down',
    severity: 'warning',
    summary: `Member ${label} ${state}`,
    evidence: [
      ...failuresOf(endpoints, 'Client URL'),
      ...failuresOf(peers, 'Peer URL'),
      ...(kinds.length === 0 ? [`${labels(cluster.running)}: no connection to it.`] : []),
      ...(works ? [`The cluster works. Further voters that can fail: ${cluster.health.spare}.`] : []),
      ...(works ? cluster.running.map(holdingsOf) : []),
    ],
    remedy: [isStopped ? doing('start', text, { member: label }) : { text }, ...(works ? changes : [])],
    ...(works && { guide: 'docs/guides/lose-a-member.md' }),
  };
}

function memberUnstarted(cluster: Cluster, { id, name, label, peerUrls, peers, isLearner }: Member): Finding {
  const list = cluster.members.flatMap((each) =>
    each.peerUrls.map((url) => `${each.name || (each.id === id ? 'NAME' : each.id)}=${url}`),
  );
  // Only a founder has a name before its first start.
  const own = ['--name=NAME', '--initial-cluster-state=existing', `--initial-advertise-peer-urls=${peerUrls.join()}`];
  const flags = [...(name === '' ? own : []), `--initial-cluster=${list.join()}`];
  const start =
    name === ''
      ? 'Start it on a new data directory, with'
      : 'Start it, on its data directory if it has one, with the --initial-cluster-token of the others and';
  const removal = when(
    'mistake',
    ctlStep('If it was added by mistake or with a wrong URL, remove it', bestServer(cluster), ['member', 'remove', id]),
  );
  return {
    rule: 'member-unstarted',
    severity: 'warning',
    summary: `Member ${label} was added at ${peerUrls.join()}, but has never joined`,
    evidence: [
      `It has published no client URL. ${isLearner ? 'It is a learner.' : 'As a voter, it counts as a failed member.'}`,
      ...failuresOf(peers, 'Peer URL'),
    ],
    remedy: [
      doing('start', `${start} ${shellWords(...flags)}`, { member: label, flags }),
      ...(cluster.hasLeader && !cluster.health.isQuorumLost ? [removal] : []),
    ],
  };
}

function* checkServing({ running, hasLeader, health, nowMs }: Cluster): Iterable<Finding> {
  if (!hasLeader || health.isQuorumLost) return;
  const committed = Math.max(...running.map(({ earlier }) => earlier?.commitIndex ?? 0));
  const latest = Math.max(...running.map(({ server }) => server.commitIndex ?? 0));
  for (const { label, server, earlier } of running) {
    const { appliedIndex = committed, waitingState, startedMs } = server;
    const evidence = [
      `It has applied raft index ${appliedIndex}, and the cluster has committed ${latest}.`,
      ...(waitingState === undefined ? [] : [`It serves no clients in its state ${waitingState}.`]),
      ...(startedMs === undefined ? [] : [`It started ${Math.round((nowMs - startedMs) / 1000)} s ago.`]),
    ];
    const finding = (rule: string, state: string, text: string): Finding => ({
      ...{ rule, severity: 'warning', summary: `Member ${label} ${state}` },
      ...{ evidence, remedy: [{ text }] },
    });
    if (waitingState === 'restored_alone' || waitingState === 'identity_conflict') {
      yield {
        ...finding(
          'member-isolated',
          'refuses clients, because a running server with other data claims a place in its cluster',
          'Run this command again with the endpoints of all machines. To keep the data of this member, stop the servers that its log names',
        ),
        severity: 'critical',
        guide: DIFFERENT_DATA_GUIDE,
      };
    } else if (!server.hasLeader && waitingState === 'joining') {
      yield {
        ...finding(
          'member-isolated',
          'has not joined the cluster. The cause is unknown',
          'Read its log, and check its connections. If the log says "restored from different points" or "mismatch", follow the guide. Replace no member before that: this one may have data that the others lack',
        ),
        evidence: [...evidence, ...running.map(holdingsOf)],
        guide: DIFFERENT_DATA_GUIDE,
      };
    } else if (!server.hasLeader) {
      yield finding(
        'member-isolated',
        'is cut off from the leader, so its clients fail or read old data',
        'Repair its connections to the other members. It then catches up by itself',
      );
    } else if (appliedIndex < committed || waitingState !== undefined) {
      yield finding(
        'member-lagging',
        'lags behind the leader',
        'If it has just started, wait. Otherwise check its disk, CPU and network, and restart it with its data',
      );
    } else if (server.isStalled && earlier?.isStalled) {
      yield finding(
        'member-stalled',
        'has a leader, but linearizable reads time out',
        'Check the disk, CPU and network of this member and of the leader',
      );
    }
  }
}

function* checkShape(cluster: Cluster): Iterable<Finding> {
  const { voters, needed, level } = cluster.health;
  if (!cluster.hasList || !cluster.hasLeader || level !== 'good') return;
  const learners = cluster.running.filter(({ isLearner, server }) => isLearner && !server.isReadReplica);
  for (const { id, label } of learners) {
    yield {
      rule: 'learner',
      severity: 'advice',
      summary: `Member ${label} is a learner that has not been promoted`,
      evidence: [
        'A learner does not vote, and rejects most requests of clients.',
        'By default, the leader promotes a learner that kontikictl has added once it has kept up for a minute.',
      ],
      remedy: [
        when(
          'no-standby',
          ctlStep('Unless it is meant as a standby, promote it', bestServer(cluster), ['member', 'promote', id]),
        ),
      ],
    };
  }
  // The promotion of a learner makes the number odd.
  if (voters % 2 === 1 || learners.length > 0) return;
  yield {
    rule: 'even-voters',
    severity: 'advice',
    summary: `${voters} voters survive no more failures than ${voters - 1}`,
    evidence: [`${needed} of them must run.`],
    remedy: [{ text: 'Add another member' }],
  };
}
