/*
 * What proves that a file which the member has open is lost to its next start.
 */

export interface FileIdentity {
  readonly device: bigint;
  readonly inode: bigint;
  /** The number of its names. */
  readonly links: number;
}

/** What a path leads to. */
export type NamedFile = 'missing' | (FileIdentity & { readonly hasStableInodes: boolean });

export interface FileEvidence {
  /** Whether the system has reported a name for this file before. Some file systems never do. */
  readonly hadLinks: boolean;
  readonly isWritable: boolean;
  readonly open: FileIdentity;
  readonly named: NamedFile;
}

/** The open file and its path must agree on a loss. @returns `undefined` without proof, as for a file that was only renamed */
export function lossOf({ hadLinks, isWritable, open, named }: FileEvidence): 'deleted' | 'replaced' | undefined {
  const isUnlinked = hadLinks && open.links === 0;
  if (named === 'missing') return isUnlinked ? 'deleted' : undefined;
  if (named.inode === open.inode || named.links === 0) return undefined;
  // An overlay may renumber a file when it is first opened for writing.
  const isDisplaced = isWritable && named.hasStableInodes && named.device === open.device;
  return isUnlinked || isDisplaced ? 'replaced' : undefined;
}

/** Whether an operation has failed because its path leads nowhere. */
export function isMissing(error: unknown): boolean {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return code === 'ENOENT' || code === 'ENOTDIR';
}
