/*
 * Storage versions as etcdutl changes them: one minor version after another, from 3.5, which does not write its version down.
 */

import { compareMinorVersions, formatClusterVersion, type MinorVersion, parseMinorVersion } from '@kontiki/cluster';
import type { Backend } from '@kontiki/mvcc';
import { META_TABLE } from '@kontiki/mvcc/internal';
import type { Entry } from '@kontiki/raft';
import { fromLatin1 } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import { decodeRequest } from '../log/request.js';
import { isV2Request } from '../log/v2-request.js';
import { MetaTable } from '../tables/meta.js';

type MetaRows = Pick<Backend, 'get' | 'put' | 'delete'>;

const UNNAMED: MinorVersion = { major: 3, minor: 5 };
const NEWEST: MinorVersion = { major: 3, minor: 7 };

/** Parses a text such as `3.6`. @throws OfflineError `OFFLINE_OPTION` */
export function parseTargetVersion(text: string): MinorVersion {
  const parts = text.split('.');
  if (parts.length !== 2) {
    throw new OfflineError('OFFLINE_OPTION', `wrong target version format, expected "X.Y", got "${text}"`);
  }
  const malformed = parts.find((part) => !/^\d{1,9}$/.test(part));
  if (malformed !== undefined) {
    const reason = `strconv.ParseInt: parsing "${malformed}": invalid syntax`;
    throw new OfflineError('OFFLINE_OPTION', `failed to parse target version: ${reason}`);
  }
  const version = parseMinorVersion(`${text}.0`)!;
  if (compareMinorVersions(version, UNNAMED) < 0) {
    throw new OfflineError('OFFLINE_OPTION', `target version "${printMinor(version)}" not supported. Minimal "3.5"`);
  }
  return version;
}

/** `3.6`. */
export function printMinor({ major, minor }: MinorVersion): string {
  return `${major}.${minor}`;
}

/** @throws OfflineError `OFFLINE_VERSION` for data of etcd 3.4 and before */
export function readStorageVersion(rows: MetaRows): MinorVersion {
  const meta = new MetaTable(rows);
  const version = parseMinorVersion(meta.storageVersion() ?? '');
  if (version !== undefined) return version;
  if (meta.applied().term === 0) throw new OfflineError('OFFLINE_VERSION', 'missing term information');
  return UNNAMED;
}

export function writeStorageVersion(rows: MetaRows, version: MinorVersion): void {
  if (isUnnamed(version)) rows.delete(META_TABLE, fromLatin1('storageVersion'));
  else new MetaTable(rows).saveStorageVersion(formatClusterVersion(version));
}

export function isUnnamed(version: MinorVersion): boolean {
  return compareMinorVersions(version, UNNAMED) <= 0;
}

/**
 * The versions on the way, the last one included.
 * @param entries  of the log, since its last snapshot
 * @throws OfflineError `OFFLINE_VERSION` where there is no way
 */
export function planMigration(
  from: MinorVersion,
  to: MinorVersion,
  entries: readonly Entry[],
): readonly MinorVersion[] {
  if (from.major !== to.major) throw noPlan('changing major storage version is not supported');
  const steps: MinorVersion[] = [];
  const direction = Math.sign(to.minor - from.minor);
  for (let minor = from.minor; minor !== to.minor; minor += direction) {
    // The newer of the two says what is different.
    const newer = { major: from.major, minor: Math.max(minor, minor + direction) };
    if (compareMinorVersions(newer, NEWEST) > 0)
      throw noPlan(`version "${formatClusterVersion(newer)}" is not supported`);
    steps.push({ major: from.major, minor: minor + direction });
  }
  const needed = direction < 0 ? versionOfEntries(entries) : undefined;
  if (needed === undefined || compareMinorVersions(to, needed) >= 0) return steps;
  throw new OfflineError(
    'OFFLINE_VERSION',
    `cannot downgrade storage, WAL contains newer entries, as the target version (${formatClusterVersion(to)}) is lower than ` +
      `the version (${formatClusterVersion(needed)}) detected from WAL logs`,
  );
}

function noPlan(reason: string): OfflineError {
  return new OfflineError('OFFLINE_VERSION', `cannot create migration plan: ${reason}`);
}

/** The version that reads them all; undefined: any from 3.5 on. Only one request came later, which says itself what it needs. */
function versionOfEntries(entries: readonly Entry[]): MinorVersion | undefined {
  let highest: MinorVersion | undefined;
  for (const { kind, data } of entries) {
    if (kind !== 'normal' || isV2Request(data)) continue;
    const test = decodeRequest(data).downgradeVersionTest;
    const version = test && parseMinorVersion(test.ver);
    if (version !== undefined && (highest === undefined || compareMinorVersions(version, highest) > 0))
      highest = version;
  }
  return highest;
}
