import { type EndpointUrl, valueTypes as type } from '@kontiki/daemon/flags';
import { type FlagTable, flag } from '../flag.js';

export interface ClusteringFlags {
  readonly 'initial-advertise-peer-urls': readonly EndpointUrl[];
  readonly 'initial-cluster': string;
  readonly 'initial-cluster-state': 'new' | 'existing';
  readonly 'initial-cluster-token': string;
  readonly 'advertise-client-urls': readonly EndpointUrl[];
  readonly 'pre-vote': boolean;
  readonly 'auto-compaction-retention': string;
  readonly 'auto-compaction-mode': 'periodic' | 'revision';
  readonly 'emergency-compaction-retention': number;
  readonly 'strict-reconfig-check': boolean;
  readonly 'max-learners': number;
  readonly 'promote-learners-after': number;
  readonly 'leader-priority': number;
  readonly 'read-replica': boolean;
  readonly 'nospace-recovery': boolean;
  readonly rejoin: boolean;
  readonly statefulset: string;
  readonly 'data-check-interval': number;
  readonly 'force-new-cluster': boolean;
  readonly 'downgrade-check-time': number;
  readonly 'v2-deprecation': string;
}

export const clusteringFlags: FlagTable<ClusteringFlags> = {
  'initial-advertise-peer-urls': flag(
    'Clustering',
    type.urls,
    'http://localhost:2380',
    '3.4',
    'URLs at which other members reach this one; part of its identity when the cluster is bootstrapped',
  ),
  'initial-cluster': flag(
    'Clustering',
    type.text,
    '',
    '3.4',
    'Initial members as name=url pairs, including this one; a name is repeated for each of its URLs. Empty means only this member',
  ),
  'initial-cluster-state': flag(
    'Clustering',
    type.choice('new', 'existing'),
    'new',
    '3.4',
    'Whether a member without data bootstraps a new cluster or joins an existing one; ignored on a restart',
  ),
  'initial-cluster-token': flag(
    'Clustering',
    type.text,
    'etcd-cluster',
    '3.4',
    'Distinguishes clusters with the same members; part of the identity of cluster and member',
  ),
  'advertise-client-urls': flag(
    'Clustering',
    type.urls,
    'http://localhost:2379',
    '3.4',
    'URLs at which clients reach this member; required if --listen-client-urls is set',
  ),
  'pre-vote': flag('Clustering', type.boolean, 'true', '3.4', 'Before an election, check whether it could be won'),
  'auto-compaction-retention': flag(
    'Clustering',
    type.textOrInteger,
    '0',
    '3.4',
    'History kept by automatic compaction: hours or a duration in periodic mode, a number of revisions in revision mode; 0 disables it',
  ),
  'auto-compaction-mode': flag(
    'Clustering',
    type.choice('periodic', 'revision'),
    'periodic',
    '3.4',
    'Unit of --auto-compaction-retention: time or revisions',
  ),
  'emergency-compaction-retention': flag(
    'Clustering',
    type.integer(0),
    '0',
    'Kontiki',
    'Compact the oldest history when the quota or the memory budget is nearly reached, but always keep this number of revisions; 0 disables it',
  ),
  'strict-reconfig-check': flag(
    'Clustering',
    type.boolean,
    'true',
    '3.4',
    'Reject membership changes that could lose the quorum',
  ),
  'max-learners': flag(
    'Clustering',
    type.integer(0),
    '1',
    '3.6',
    'Maximum number of learners; should be the same on all members',
  ),
  'promote-learners-after': flag(
    'Clustering',
    type.duration,
    '1m',
    'Kontiki',
    'Time for which a learner must keep up before the leader makes it a voter; 0 leaves that to member promote, as etcd does. Unless this flag is set, a learner that a tool of etcd has added is promoted only if the number of voters was even then and still is',
  ),
  'leader-priority': flag(
    'Clustering',
    type.integer(0, 1000),
    '1',
    'Kontiki',
    'Priority of this member as the leader, from 0 to 1000. A leader hands over to a healthy voter of a higher priority, so a member with 0 leads only while no other can',
  ),
  'read-replica': flag(
    'Clustering',
    type.boolean,
    'false',
    'Kontiki',
    'Stay a learner: never vote, and serve clients like every other member. The member must have been added as a learner',
  ),
  'nospace-recovery': flag(
    'Clustering',
    type.boolean,
    'true',
    'Kontiki',
    'Free deleted space and end the alarm NOSPACE when there is space again, and raise it before the disk is full; false leaves that to defrag and alarm disarm, as etcd does',
  ),
  rejoin: flag(
    'Clustering',
    type.boolean,
    'false',
    'Kontiki',
    'After its removal, set the data aside and join again whenever the address of this member is added anew. Unless this flag is set, only member rebuild causes that. An explicit false always ends the process, and makes a member without data need --initial-cluster-state=existing, as etcd does',
  ),
  statefulset: flag(
    'Clustering',
    type.text,
    '',
    'Kontiki',
    'For the Helm chart: NAMESPACE/NAME of the StatefulSet of this pod. The members then follow its size and rebuild pods that lost their data, and a cluster is bootstrapped only if the release never had one',
  ),
  'data-check-interval': flag(
    'Clustering',
    type.duration,
    '10m',
    'Kontiki',
    'Interval in which the leader compares the data of all members while --corrupt-check-time is 0; it grows with the time that a comparison takes, to 1 % of it at most. 0 disables it, as in etcd',
  ),
  'downgrade-check-time': flag(
    'Clustering',
    type.duration,
    '5s',
    '3.6',
    'Interval in which the leader checks whether a downgrade is complete; 0 disables it',
  ),
  'force-new-cluster': flag(
    'Unsafe',
    type.boolean,
    'false',
    '3.4',
    'Start as a new cluster that consists of this member and its data. Only for recovery from a permanent loss of the majority',
  ),
  'v2-deprecation': flag(
    'Clustering',
    type.choice('not-yet', 'write-only', 'write-only-skip-check', 'write-only-drop-data', 'gone'),
    'write-only',
    '3.5',
    'What to do with v2 API data from etcd 3.5. With write-only the member stops; write-only-skip-check, write-only-drop-data and gone discard the data. not-yet is accepted only in a configuration file, and acts as write-only',
  ),
};
