/*
 * Copies the files of a member or client with the operator's program. A record in the holder's folder says what was
 * copied last, so a copy is repeated until it has succeeded, whichever command has written the files.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { keyIdOf, readCertificates } from '@kontiki/daemon/tls';
import { BROWSER_FILE } from '../../certificates/browser-files.js';
import type { ClusterFolder, Holder } from '../../certificates/cluster-folder.js';
import { replaceFile } from '../../certificates/durable-files.js';
import type { Invocation } from '../../command-line/command.js';

const RECORD_FILE = '.copied.json';
/** A machine that hangs must not keep the others from getting their files. */
const COPY_TIMEOUT_SECONDS = 120;
const GRACE_MS = 5000;

interface DeliveryRecord {
  /** Identifies the key that the holder had after the last complete copy. */
  readonly key: string;
  /** Of the files of that copy. Absent from the start of the next one until its end. */
  readonly sha256?: string;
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

/** @throws Error if the program or the verification fails */
export async function deliver(
  { flags, host }: Invocation,
  folder: ClusterFolder,
  holder: Holder,
  member?: { readonly host: string; verify(): Promise<void> },
): Promise<void> {
  const { name, kind, caFile, certFile, keyFile } = holder;
  const record = (content: DeliveryRecord): Promise<void> =>
    replaceFile(folder.at(name, RECORD_FILE), `${JSON.stringify(content)}\n`);
  const key = keyIdOf((await readCertificates(certFile))[0]!);
  const lastKey = (await lastDelivery(folder, name))?.key ?? key;
  // After `cert renew --new-key`, the certificate alone would not match the holder's key.
  const files = [caFile, ...(lastKey === key ? [] : [keyFile]), certFile, folder.at(name, BROWSER_FILE)];
  await record({ key: lastKey });
  const program = flags.text('copy');
  const command = [program, ...files.filter((file) => existsSync(file)).map((file) => resolve(file))];
  const env = { CERT_NAME: name, CERT_KIND: kind, CERT_HOST: member?.host ?? '' };
  const signal = AbortSignal.timeout(COPY_TIMEOUT_SECONDS * 1000);
  await host.stdout.flushed();
  const code = await host.execute(command, env, { stop: { signal, graceMs: GRACE_MS } }).catch((cause: Error) => {
    throw new Error(
      `its files were not copied (${cause.message}): --copy must name an executable file, without arguments`,
      { cause },
    );
  });
  if (code !== 0 || signal.aborted) {
    const cause = signal.aborted ? `did not end within ${COPY_TIMEOUT_SECONDS} s` : `exited with ${code}`;
    throw new Error(`its files were not copied, because ${program} ${cause}: fix that, and the next run copies them`);
  }
  await member?.verify();
  await record({ key, sha256: await hashOf(holder) });
  host.stdout.write(`${name}: copied${member === undefined ? '' : ', and the member serves it'}\n`);
}

async function hashOf({ caFile, certFile }: Holder): Promise<string> {
  return createHash('sha256')
    .update(await readFile(caFile))
    .update(await readFile(certFile))
    .digest('hex');
}
