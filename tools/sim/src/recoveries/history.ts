/** A revision as a watcher has it: the key that it has put. */
export interface Write {
  readonly key: string;
  readonly revision: number;
}

/** What one cluster has promised its clients, from its bootstrap or recovery on. */
export class History {
  readonly name: string;
  readonly kind: 'founded' | 'forced' | 'restored alone' | 'restored together';
  /** Those that it must have, in order: what it has inherited, and what it has acknowledged. */
  readonly writes: Write[];
  /** By id: until when each lease must last. */
  readonly leases: Map<bigint, number>;
  /** When its revision was decided. A watcher may come from any earlier history, and resume here. */
  beganMs: number;
  /** Its last acknowledged write. */
  last: Write | undefined;
  /** The operator has put older files in its place, so it may lack writes. */
  isRolledBack = false;
  /** Nothing could raise its revision above those of the earlier histories. */
  mayReuseRevisions = false;

  /** @param revision  the data of `parent` that it has for certain */
  constructor(name: string, kind: History['kind'], nowMs: number, parent?: History, revision = 0) {
    this.name = name;
    this.kind = kind;
    this.beganMs = nowMs;
    this.writes = parent?.isRolledBack === false ? parent.writes.filter((write) => write.revision <= revision) : [];
    this.leases = new Map(parent?.leases);
  }
}

/** What the operator's steps have made of a data directory. */
export interface Directory {
  /** `undefined` until a new member has acknowledged a write. */
  history: History | undefined;
  /** The latest revision that a member has had in it. */
  revision: number;
  /** It was copied or wiped, so its member may have forgotten what it has acknowledged. */
  isCopy?: boolean;
  /** Another tool has restored it, and it has not run yet. */
  awaitsRevision?: boolean;
  /** Its revision when the operator began to force it, until that is done. */
  forcedAt?: number | undefined;
  /** etcd has gone on with its data. */
  isExported?: boolean;
  /** A member of its own cluster has told its member of its removal. */
  wasTold?: boolean;
}
