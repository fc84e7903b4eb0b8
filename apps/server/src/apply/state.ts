import type { State as RuledState } from '@kontiki/rules';
import type { Membership } from '../../../../packages/cluster/src/membership.js';
import type { Alarms } from '../../../../packages/cluster/src/alarms.js';

/** The replicated state that requests can change. */
export interface State extends RuledState {
  readonly alarms: Alarms;
  readonly membership: Membership;
  /** Feature gate `LeaseCheckpointPersist`: store lease checkpoints even if the cluster version is below 3.6. */
  readonly keepCheckpoints: boolean;
}
