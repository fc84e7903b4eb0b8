import type { Alarms, Membership } from '@kontiki/cluster';
import type { State as RuledState } from '@kontiki/rules';

/** The replicated state that requests can change. */
export interface State extends RuledState {
  readonly alarms: Alarms;
  readonly membership: Membership;
  /** Feature gate `LeaseCheckpointPersist`: store lease checkpoints even if the cluster version is below 3.6. */
  readonly keepCheckpoints: boolean;
}
