import { hexId } from './member-id.js';

/**
 * The plan to replace a member by a new one at the same address. It is part of the log entry that removes the member,
 * so it is recorded exactly if the first step has happened. Members of etcd ignore it.
 */
export interface RebuildPlan {
  readonly replacementId: bigint;
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** Whether the replacement is to vote. */
  readonly isVoter: boolean;
  /** For the replacement of a learner: what that learner was added with. */
  readonly autoPromote: boolean;
}

/** A recorded plan. It never changes: how far a rebuild is follows from the membership. */
export interface Rebuild extends RebuildPlan {
  /** Id of the removed member. */
  readonly id: bigint;
  /** Number of members that were ever removed, including this one. Tells which removals came later. */
  readonly removals: number;
}

/** In the order in which they occur. */
export const REBUILD_PHASES = ['adding', 'joining', 'promoting', 'done', 'abandoned'] as const;
export type RebuildPhase = (typeof REBUILD_PHASES)[number];

export interface RebuildState extends Rebuild {
  readonly phase: RebuildPhase;
}

export function isRunning({ phase }: Pick<RebuildState, 'phase'>): boolean {
  return phase !== 'done' && phase !== 'abandoned';
}

/** Encodes a plan or a rebuild as JSON, without the id of the removed member. */
export function encodeRebuild(rebuild: RebuildPlan & { readonly removals?: number }): string {
  const { replacementId, name, peerUrls, isVoter, autoPromote, removals } = rebuild;
  return JSON.stringify({
    rebuild: { replacementId: hexId(replacementId), name, peerUrls, isVoter, autoPromote, removals },
  });
}

/** @returns `undefined` if the text was not written by {@link encodeRebuild}, as for every plain removal */
export function decodeRebuild(text: string): Omit<Rebuild, 'id'> | undefined {
  if (!text.startsWith('{"rebuild":')) return undefined;
  const { rebuild } = JSON.parse(text) as {
    rebuild: Omit<Rebuild, 'id' | 'replacementId'> & { replacementId: string };
  };
  return { ...rebuild, replacementId: BigInt(`0x${rebuild.replacementId}`) };
}
