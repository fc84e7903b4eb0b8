import type { Key } from '../bytes.js';
import type { StoredKey, Watched } from '../store.js';
import type { RevisionSpan } from './replay.js';

/** What a change has written. A delete has only its key and its revision. */
export interface Version extends StoredKey {
  readonly isDeleted: boolean;
}

type Filter = (key: Key) => boolean;

/**
 * A record of every change of a cluster, such as a backup. Its methods must yield what was written to the keys that
 * `isWanted` accepts, in order.
 */
export interface Archive {
  /** It has the keys as of each of these revisions, and the changes of all but the first. */
  readonly span: RevisionSpan;
  /** Applied to an empty store, they give the keys of the revision. */
  versionsUpTo(revision: number, isWanted: Filter): AsyncIterable<readonly Version[]>;
  versionsIn(span: RevisionSpan, isWanted: Filter): AsyncIterable<readonly Version[]>;
  /** As a watch reports them. Must report progress often, so that a caller can stop without reading to the end. */
  changesIn(span: RevisionSpan, isWanted: Filter): AsyncIterable<Watched>;
}
