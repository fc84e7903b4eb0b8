/**
 * What the pods of a StatefulSet know when they decide. The peer URL of the first pod stands for the address of all,
 * that is, for their scheme and domain.
 */

/** The StatefulSet, and the ConfigMap in which its pods record what must outlast their volumes. */
export interface Release {
  /** How many members are wanted: at most `replicas`, unless that is 0. They are the pods with the lowest ordinals. */
  readonly members: number;
  readonly replicas: number;
  /** Whether the pods have no volume claims, so that their data is meant to end with them. */
  readonly isDisposable: boolean;
  /** Whether the StatefulSet is older than the record, which then cannot tell that there never was a cluster. */
  readonly isAdopted: boolean;
  /** The address of the pods that Kubernetes would create now. Absent if it is unknown, or if updates are held. */
  readonly nextUrl?: string | undefined;
  readonly record: ClusterRecord;
}

export interface ClusterRecord {
  /** The token of the cluster from before its bootstrap, and later its id. Absent: none was recorded. */
  readonly cluster?: string | undefined;
  /** The number of pods that it takes to run every voter. */
  readonly size?: number | undefined;
  /** The address by which the members know each other. */
  readonly url?: string | undefined;
  /** What an operator asks for: `recover`, `recover-ORDINAL` or `bootstrap`. */
  readonly request?: string | undefined;
}

/** A member of the cluster. */
export interface Seat {
  readonly id: bigint;
  readonly url: string;
  /** `undefined` if it is no pod of the StatefulSet. Such members count for the quorum, and are never changed. */
  readonly ordinal: number | undefined;
  readonly isLearner: boolean;
  readonly isStarted: boolean;
}

/** What a pod says about itself. It runs no member if its volume is `empty`, or has only data that is `stale`. */
export type PodReport =
  | { readonly state: 'empty' | 'stale' }
  | {
      readonly state: 'running';
      readonly hasLeader: boolean;
      readonly commit: number;
      /** The end of its log. Earlier releases do not report it. */
      readonly last?: number | undefined;
      readonly isLeaving: boolean;
    };

/** By ordinal. Pods that do not respond are absent. */
export type PodReports = ReadonlyMap<number, PodReport>;

/** The membership as one member knows it. */
export interface View {
  /** Peer URL of that member. */
  readonly from: string;
  readonly clusterId: bigint;
  /** Whether a quorum has confirmed it after it was requested. */
  readonly isCurrent: boolean;
  readonly seats: readonly Seat[];
}

/** Why a pod changes nothing. `advice.ts` has the words. */
export type Obstacle =
  | { readonly kind: 'no release' | 'surplus' | 'not added' | 'no quorum' | 'quorum lost' }
  | { readonly kind: 'never bootstraps' | 'unsafe removal' | 'rebuilding' }
  | { readonly kind: 'other founder'; readonly ordinal: number }
  | { readonly kind: 'other address'; readonly known: string }
  | { readonly kind: 'not rebuilt'; readonly id: bigint }
  | {
      readonly kind: 'pods not empty' | 'only stale data' | 'spare claims' | 'pods missing' | 'all lost';
      readonly ordinals: readonly number[];
    };

export interface Wait {
  readonly kind: 'wait';
  readonly obstacle: Obstacle;
}

export interface Scale {
  readonly kind: 'scale';
  readonly replicas: number;
}

/** Delete this pod, so that Kubernetes creates it with the present settings. */
export interface Replace {
  readonly kind: 'replace';
}

export const wait = (obstacle: Obstacle): Wait => ({ kind: 'wait', obstacle });

/** 0 to `count` − 1. */
export const ordinalsBelow = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

/** The number of pods that run, or may have a voter. */
export const podCountOf = ({ replicas, record }: Release): number => Math.max(replicas, record.size ?? 0);

/** The number of pods that it takes to run these members. */
export const sizeOf = (seats: readonly Seat[]): number => Math.max(1, ...seats.map(({ ordinal = 0 }) => ordinal + 1));

/** Whether the pod responds, and runs no member. */
export const isWaiting = (pods: PodReports, ordinal: number | undefined): boolean =>
  ordinal !== undefined && (pods.get(ordinal)?.state ?? 'running') !== 'running';
