/*
 * Copies the files of a member or client with the operator's program. A record in the holder's folder says what was
 * copied last, so a copy is repeated until it has succeeded, whichever command has written the files.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, delimiter, resolve } from 'node:path';
import { keyIdOf, readCertificates } from '@kontiki/daemon/tls';
import { BROWSER_FILE } from '../cluster-folder/browser-files.js';
import type { ClusterFolder, Holder } from '../cluster-folder/cluster-folder.js';
import type { Invocation } from '../command-line/command.js';
import { replaceFile } from '../files/durable-files.js';

export const RECORD_FILE = '.copied.json';
/** A machine that hangs must not keep the others from getting their files. */
const COPY_TIMEOUT_SECONDS = 120;
const GRACE_MS = 5000;

interface ProgramHashes {
  /** A hash of the path and contents of the program that made the last complete copy. */
  readonly program?: string | undefined;
  /** The same, without comments and without the `case` branches of other holders. */
  readonly ownPart?: string | undefined;
}

interface DeliveryRecord extends ProgramHashes {
  /** Identifies the key that the holder had after the last complete copy. */
  readonly key: string;
  /** Of the files of that copy. Absent from the start of the next one until its end. */
  readonly sha256?: string;
  /** Whether a program was given a new key. If that one did not work, its successor must copy the key too. */
  readonly hasNewKey?: boolean;
}

/** @returns `undefined` if nothing is known to have been copied */
export async function lastDelivery(folder: ClusterFolder, name: string): Promise<DeliveryRecord | undefined> {
  try {
    const record = JSON.parse(await readFile(folder.at(name, RECORD_FILE), 'utf8')) as DeliveryRecord;
    return typeof record.key === 'string' ? record : undefined;
  } catch {
    // Without a record, the files are only copied once more.
    return undefined;
  }
}

export async function isDelivered(folder: ClusterFolder, holder: Holder): Promise<boolean> {
  return (await lastDelivery(folder, holder.name))?.sha256 === (await hashOf(holder));
}

/** Whether the files or the program have changed. A faulty program may have exited with 0 without copying anything. */
export async function needsDelivery(invocation: Invocation, folder: ClusterFolder, holder: Holder): Promise<boolean> {
  const last = await lastDelivery(folder, holder.name);
  const hashes = await hashesOfProgram(invocation, folder, holder.name);
  if (last === undefined || !isSameProgram(last, hashes) || !(await isDelivered(folder, holder))) return true;
  // Either hash may be the one that shows the next change to be irrelevant, and records of 0.4.0 have only one.
  if (last.program !== hashes.program || last.ownPart !== hashes.ownPart)
    await writeRecord(folder, holder.name, { ...last, ...hashes });
  return false;
}

/** @throws Error if the program or the verification fails */
export async function deliver(
  invocation: Invocation,
  folder: ClusterFolder,
  holder: Holder,
  member?: { readonly host: string; verify(): Promise<void> },
): Promise<void> {
  const { flags, host } = invocation;
  const { name, kind, caFile, certFile, keyFile } = holder;
  const key = keyIdOf((await readCertificates(certFile))[0]!);
  const last: DeliveryRecord = (await lastDelivery(folder, name)) ?? { key };
  const { hasNewKey = false } = last;
  const hashes = await hashesOfProgram(invocation, folder, name);
  // After `cert renew --new-key`, the certificate alone would not match the holder's key.
  const needsKey = last.key !== key || (hasNewKey && !isSameProgram(last, hashes));
  const files = [caFile, ...(needsKey ? [keyFile] : []), certFile, folder.at(name, BROWSER_FILE)];
  await writeRecord(folder, name, { key: last.key, program: last.program, ownPart: last.ownPart, hasNewKey });
  const program = flags.text('copy');
  const command = [program, ...files.filter((file) => existsSync(file)).map((file) => resolve(file))];
  const env = { CERT_NAME: name, CERT_KIND: kind, CERT_HOST: member?.host ?? '' };
  const signal = AbortSignal.timeout(COPY_TIMEOUT_SECONDS * 1000);
  await host.stdout.flushed();
  const code = await host.execute(command, env, { stop: { signal, graceMs: GRACE_MS } }).catch((cause: Error) => {
    throw new Error(
      `its files were not copied (${cause.message}): --copy must name an executable file, without arguments. ` +
        'If it is a script, check the interpreter in its first line, and save it with LF line ends, not CRLF',
      { cause },
    );
  });
  if (code !== 0 || signal.aborted) {
    const cause = signal.aborted ? `did not end within ${COPY_TIMEOUT_SECONDS} s` : `exited with ${code}`;
    throw new Error(`its files were not copied, because ${program} ${cause}: fix that, and the next run copies them`);
  }
  await member?.verify();
  await writeRecord(folder, name, { key, sha256: await hashOf(holder), ...hashes, hasNewKey: hasNewKey || needsKey });
  host.stdout.write(`${name}: copied${member === undefined ? '' : ', and the member serves it'}\n`);
}

function writeRecord(folder: ClusterFolder, name: string, record: DeliveryRecord): Promise<void> {
  return replaceFile(folder.at(name, RECORD_FILE), `${JSON.stringify(record)}\n`);
}

function isSameProgram(last: ProgramHashes, present: ProgramHashes): boolean {
  return last.program === present.program || last.ownPart === present.ownPart;
}

async function hashesOfProgram(
  { flags, host }: Invocation,
  folder: ClusterFolder,
  name: string,
): Promise<ProgramHashes> {
  const program = flags.text('copy');
  const folders = basename(program) === program ? (host.env['PATH'] ?? '').split(delimiter) : ['.'];
  const path = folders.map((folder) => resolve(folder, program)).find((file) => existsSync(file)) ?? program;
  // A program may be executable without being readable.
  const contents = await readFile(path).catch(() => '');
  const others = (await folder.holders()).map((holder) => holder.name).filter((each) => each !== name);
  const hash = (data: string | Buffer): string => createHash('sha256').update(`${path}\0`).update(data).digest('hex');
  return { program: hash(contents), ownPart: hash(withoutBranches(contents.toString('latin1'), others)) };
}

/**
 * A shell script without comment lines, blank lines, and the branches `client/NAME) … ;;` and `NAME) … ;;` of these
 * holders. A copy often restarts an application, so a branch for a new client must not repeat the copies of the others.
 */
function withoutBranches(script: string, names: readonly string[]): string {
  // These two are also the values of CERT_KIND.
  const patterns = names
    .filter((name) => name !== 'client' && name !== 'member')
    .map((name) => name.replaceAll('.', '\\.'));
  const label = `["']?(?:(?:client|member)/)?(?:${patterns.join('|')})["']?`;
  const branch = new RegExp(`^[ \\t]*${label}(?: *\\| *${label})*\\)(?:(?!\\besac\\b)[^])*?;;`, 'gm');
  return script.replace(branch, '').replace(/^[ \t]*(?:#(?!!).*)?\n/gm, '');
}

async function hashOf({ caFile, certFile }: Holder): Promise<string> {
  return createHash('sha256')
    .update(await readFile(caFile))
    .update(await readFile(certFile))
    .digest('hex');
}
