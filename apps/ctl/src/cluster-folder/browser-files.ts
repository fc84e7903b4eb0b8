/*
 * A person's browser certificate. It names no user, because the console accepts only passwords as logins. Its key is
 * stored nowhere else, so each renewal creates a new one.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readPasswordFile } from '@kontiki/daemon/flags';
import type { Authority } from '../certificates/authority.js';
import type { Files } from '../files/durable-files.js';
import type { ClusterFolder } from './cluster-folder.js';

export const BROWSER_FILE = 'browser.p12';
export const PASSPHRASE_FILE = 'browser.passphrase';

interface Signing {
  readonly authority: Authority;
  readonly validMs: number;
}

export function createSecret(): string {
  return randomBytes(16).toString('hex');
}

/** @param kept  a passphrase that is already stored. Without it, the result includes a new one */
export async function browserFiles(name: string, { authority, validMs }: Signing, kept?: string): Promise<Files> {
  const { encodePkcs12 } = await import('../certificates/pkcs12.js');
  const passphrase = kept ?? createSecret();
  const identity = await authority.issue({ OU: name }, { hosts: [], usages: ['client'] }, validMs);
  return {
    ...(kept === undefined && { [PASSPHRASE_FILE]: `${passphrase}\n` }),
    [BROWSER_FILE]: await encodePkcs12(identity, { name: `${name} (Kontiki)`, passphrase }),
  };
}

/** The files to replace in a holder's folder; none if it has no browser certificate. */
export async function renewedBrowserFiles(folder: ClusterFolder, name: string, signing: Signing): Promise<Files> {
  const passphraseFile = folder.at(name, PASSPHRASE_FILE);
  if (existsSync(passphraseFile)) return browserFiles(name, signing, await readPasswordFile(passphraseFile));
  return existsSync(folder.at(name, BROWSER_FILE)) ? browserFiles(name, signing) : {};
}
