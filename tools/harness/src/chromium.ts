import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from './binaries.js';

const PATHS = [
  join(repositoryRoot, '.setup', 'chromium', 'chromium'),
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];

/**
 * With these the browser asks for no updates and uses no proxy, and other names fail without a look-up. It still asks
 * the kernel for a route to a public IPv6 address, by connecting a UDP socket; no flag turns that off.
 */
const ARGS = [
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
  '--no-proxy-server',
  '--disable-background-networking',
  '--disable-breakpad',
  '--disable-component-update',
  '--disable-quic',
  '--disable-sync',
  '--no-first-run',
  '--disable-gpu',
  '--disable-dev-shm-usage',
];

/** A browser and its flags, in the form that Playwright's `launch` takes. */
export interface Chromium {
  readonly executablePath: string;
  readonly args: string[];
}

/** Finds Chromium in `.setup` or on the system. If there is none, it says that tests are skipped. */
export function findChromium(): Chromium | undefined {
  const executablePath = PATHS.find(existsSync);
  if (executablePath === undefined) {
    console.warn('skipped: Chromium is not here (tools/setup/install-chromium.sh brings it)');
    return undefined;
  }
  // It does not start as root with its sandbox.
  return { executablePath, args: process.getuid?.() === 0 ? [...ARGS, '--no-sandbox'] : [...ARGS] };
}
