import { type EndpointUrl, valueTypes as type } from '../../flags/index.js';
import { type FlagTable, flag, requiredUrls } from '../flag.js';

export interface ClusteringFlags {
  readonly 'initial-advertise-peer-urls': readonly EndpointUrl[];
  readonly 'initial-cluster': string;
  readonly 'initial-cluster-state': 'new' | 'existing';
  readonly 'initial-cluster-token': string;
  readonly 'advertise-client-urls': readonly EndpointUrl[];
  readonly 'pre-vote': boolean;
  readonly 'auto-compaction-retention': string;
  readonly 'auto-compaction-mode': 'periodic' | 'revision';
  readonly 'auto-compaction-min-bytes': number;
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
  readonly 'force-new-cluster-bump-amount': number;
  readonly 'downgrade-check-time': number;
  readonly 'v2-deprecation': string;
}

export const clusteringFlags: FlagTable<ClusteringFlags> = {
  'initial-advertise-peer-urls': requiredUrls(
    'Clustering',
    'http://localhost:2380',
    'URLs at which other members reach this member. In a new cluster, the member ID is derived from them',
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
    'Whether a member without data bootstraps a cluster (new) or joins one (existing); ignored on a restart',
  ),
  'initial-cluster-token': flag(
    'Clustering',
    type.text,
    'etcd-cluster',
    '3.4',
    'Unique name of a new cluster. The cluster ID and the member IDs are derived from it',
  ),
  'advertise-client-urls': requiredUrls(
    'Clustering',
    'http://localhost:2379',
    'URLs at which clients reach this member; required if --listen-client-urls is set',
  ),
  'pre-vote': flag(
    'Clustering',
    type.boolean,
    'true',
    '3.4',
    'Start an election only if it can be won, so that a returning member does not disrupt the leader',
  ),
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
    'How --auto-compaction-retention is interpreted: periodic (a time) or revision (a number of revisions)',
  ),
  'auto-compaction-min-bytes': flag(
    'Clustering',
    type.size,
    '0',
    'Kontiki',
    'Size of the history, such as 64MiB, up to which automatic compaction keeps more than the retention; 0 keeps only the retention',
  ),
  'emergency-compaction-retention': flag(
    'Clustering',
    type.integer(0),
    '0',
    'Kontiki',
    'Compact the oldest history when the member nears its quota or memory budget, but always keep this number of revisions; 0 disables emergency compaction',
  ),
  'strict-reconfig-check': flag(
    'Clustering',
    type.boolean,
    'true',
    '3.4',
    'Reject membership changes that could cause quorum loss',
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
    'How long a learner must keep up before the leader promotes it to a voter; 0 disables automatic promotion, as in etcd. If this flag is not set, a learner added with etcdctl or another etcd client is promoted only if the cluster had an even number of voters when the learner was added, and still has',
  ),
  'leader-priority': flag(
    'Clustering',
    type.integer(0, 1000),
    '1',
    'Kontiki',
    'Leadership priority of this member, from 0 to 1000. A leader transfers leadership to a healthy voter with a higher priority. Use 0 for a member that should lead only if no other can',
  ),
  'read-replica': flag(
    'Clustering',
    type.boolean,
    'false',
    'Kontiki',
    'Run as a read replica: a permanent learner that serves clients but never votes. The member must have been added as a learner',
  ),
  'nospace-recovery': flag(
    'Clustering',
    type.boolean,
    'true',
    'Kontiki',
    'Raise the NOSPACE alarm before the disks are full, defragment near the quota, and clear the alarm when there is space again. With false, run defrag and alarm disarm yourself, as in etcd',
  ),
  rejoin: flag(
    'Clustering',
    type.boolean,
    'false',
    'Kontiki',
    'With true, a removed member moves its data aside and rejoins if its peer URL is added again within 5s. If this flag is not set, it rejoins only for member rebuild. With an explicit false, a removed member always exits, and a member without data needs --initial-cluster-state=existing, as in etcd',
  ),
  statefulset: flag(
    'Clustering',
    type.text,
    '',
    'Kontiki',
    'Set by the Helm chart: NAMESPACE/NAME of the StatefulSet that owns this pod. The cluster then follows the size of the StatefulSet and rebuilds pods that lost their data. A new cluster is bootstrapped only if the Helm release never had one',
  ),
  'data-check-interval': flag(
    'Clustering',
    type.duration,
    '10m',
    'Kontiki',
    'Interval at which the leader checks for corruption by comparing the data of all members. The interval is extended so that comparisons take at most 1% of the time. Ignored if --corrupt-check-time is above 0; 0 disables this check',
  ),
  'downgrade-check-time': flag(
    'Clustering',
    type.durationFromZero,
    '5s',
    '3.6',
    'Interval at which the leader checks whether a downgrade is complete; 0 disables the check',
  ),
  'force-new-cluster': flag(
    'Unsafe',
    type.boolean,
    'false',
    '3.4',
    'Start a new single-member cluster with the data of this member. Use it only to recover from permanent quorum loss: if the other members still run, it can cause a split brain. It acts once, until the member has been started without it',
  ),
  'force-new-cluster-bump-amount': flag(
    'Unsafe',
    type.integer(0, 10 ** 15),
    '1000000000',
    'Kontiki',
    'What --force-new-cluster adds to the revision, which it then compacts, and so does the first start of a single member that etcdutl has restored; 0 keeps the revisions and the history. If this flag is not set, the new revision follows the clock, and a force adds nothing for a member that has its log and was one of at most two voters',
  ),
  'v2-deprecation': flag(
    'Clustering',
    type.choice('not-yet', 'write-only', 'write-only-skip-check', 'write-only-drop-data', 'gone'),
    'write-only',
    '3.5',
    'What to do with v2 API data from etcd 3.5. With write-only the member stops; write-only-skip-check, write-only-drop-data and gone discard the data. not-yet is accepted only in a configuration file, and acts as write-only',
  ),
};
