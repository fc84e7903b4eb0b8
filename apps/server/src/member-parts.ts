import type { AuthState } from '@kontiki/auth';
import type { Alarms, Membership } from '@kontiki/cluster';
import type { LeaseTable, Lessor } from '@kontiki/lease';
import type { MvccStore } from '@kontiki/mvcc';
import type { Quota } from './apply/quota.js';
import type { Consensus } from './consensus/consensus.js';
import type { LeaseForwarder } from './consensus/lease-forwarder.js';
import type { UserAuthentication } from './consensus/user-authentication.js';
import type { ClusterTrouble } from './maintenance/cluster-trouble.js';
import type { Finding } from './maintenance/corruption-check.js';
import type { EmergencyCompaction } from './maintenance/emergency-compaction.js';
import type { Candidacies } from './membership/candidacy.js';
import type { MembershipChanges } from './membership/membership-changes.js';
import type { Rebuilds, RejoinReadiness } from './membership/rebuilds.js';
import type { Holdings } from './memory/holdings.js';
import type { MemoryGuard } from './memory/memory-guard.js';
import type { Renewers } from './memory/renewers.js';
import type { Trouble, TroubleKind } from './observability/trouble.js';
import type { PeerGuard } from './recovery/peer-guard.js';
import type { Database } from './storage/database.js';
import type { MemberSnapshots } from './storage/snapshots.js';

/** What a running member offers to its services. Each of them names the parts that it needs, with {@link Parts}. */
export interface MemberParts {
  readonly consensus: Consensus;

  // The replicated state, to be read. Only entries of the log change it.
  readonly store: MvccStore;
  readonly leases: LeaseTable;
  readonly auth: AuthState;
  readonly membership: Membership;
  readonly alarms: Alarms;

  // The files and the condition of this member.
  readonly database: Database;
  readonly snapshots: MemberSnapshots;
  /** Loads the snapshots of the leader. */
  readonly installer: { readonly isInstalling: boolean; readonly waitsForReads: boolean };
  readonly quota: Quota;
  /** Absent without a budget. */
  readonly memory?: MemoryGuard | undefined;
  readonly holdings: Holdings;
  readonly renewers: Renewers;
  readonly trouble: Trouble;
  /** Whether this member could join again, and receive a database of that size. */
  readonly rejoinReadiness: (sizeBytes: number) => Promise<RejoinReadiness>;

  // Procedures that may involve other members.
  readonly lessor: Lessor;
  readonly renewals: LeaseForwarder;
  readonly users: UserAuthentication;
  readonly members: MembershipChanges;
  readonly rebuilds: Rebuilds;
  readonly clusterTrouble: ClusterTrouble;
  readonly candidacies: Candidacies;
  readonly peerGuard: PeerGuard;
  /** Asks the other members. @returns the names of those that respond and do not enforce prefix quotas */
  readonly membersWithoutQuotas: () => Promise<string[]>;
  /** May ask the other members. Never rejects. */
  readonly hasEtcdMember: () => Promise<boolean>;
  /** Absent without `--emergency-compaction-retention`. */
  readonly emergencyCompaction?: EmergencyCompaction | undefined;
  readonly autopilot: {
    readonly reasonsToAvoid: readonly TroubleKind[];
    /** Set by a deployment while it waits for a promotion, or for this leader to hand over to one of these. */
    wantedVoters: readonly bigint[] | undefined;
    notify(event: { readonly hasRefusedWrite?: true; readonly finding?: Finding }): void;
  };
}

export type Parts<Name extends keyof MemberParts> = Pick<MemberParts, Name>;
