/*
 * Data that clients have stored through the v2 API of etcd 3.5. It is only in etcd's log and `.snap` files, not in the database, and
 * Kontiki cannot keep it.
 */
import type { etcdserver } from '@kontiki/proto';
import type { Entry } from '@kontiki/raft';
import { DataDirError } from '../layout/data-dir.js';
import { decodeRequest } from '../log/request.js';
import { isV2Request } from '../log/v2-request.js';
import type { MembersHistory } from './read-members.js';
import { findV2StoreData } from './v2-store.js';

/** False for quorum reads (which etcd's health check makes), expiries and deletions: skipping those loses nothing. */
export function storesV2Data({ Method }: etcdserver.Request): boolean {
  return !['QGET', 'SYNC', 'DELETE'].includes(Method);
}

/** The request of an entry, if it stores v2 data. */
export function v2WriteOf({ kind, data }: Entry): etcdserver.Request | undefined {
  const request = kind === 'normal' && isV2Request(data) ? decodeRequest(data).v2 : undefined;
  return request !== undefined && storesV2Data(request) ? request : undefined;
}

/** The path of some v2 data in the last snapshot or the entries after it. It may have been deleted since. */
export function findV2Data({ v2Store, entries }: Omit<MembersHistory, 'confState'>): string | undefined {
  const write = entries.find((entry) => v2WriteOf(entry) !== undefined);
  return write === undefined ? findV2StoreData(v2Store) : v2WriteOf(write)?.Path;
}

/** Begins with the text of etcd 3.6. @param source  where the data was found */
export function v2DataError(source: string, path: string): DataDirError {
  return new DataDirError(
    `detected disallowed custom content in v2store: ${source} has data of etcd's v2 API, such as ` +
      `${JSON.stringify(path.replace(/^\/1(?=\/)/, ''))}, which Kontiki cannot store. Nothing was discarded. While etcd 3.5 still ` +
      'has the data, copy the keys that you need to the v3 API and switch their clients to it. Then start this member with ' +
      '--v2-deprecation=write-only-drop-data, which discards all v2 data',
  );
}
