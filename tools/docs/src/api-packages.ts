/** The folders of `packages` that have an API reference, at `api/NAME` of the site. */
export const API_PACKAGES: readonly string[] = ['client', 'raft', 'wal', 'mvcc', 'lease', 'auth'];
