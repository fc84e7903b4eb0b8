import { statSync } from 'node:fs';
import { type ConnectionOptions, createSecureContext } from 'node:tls';
import { pemText, trustOnly } from '@kontiki/daemon/tls';
import { readSmallFileSync } from '@kontiki/std/node';
import type { Invocation } from '../command-line/command.js';
import type { Flags } from '../command-line/flag.js';
import { badArguments } from '../process/exit.js';

/** How to reach a cluster, and as whom. */
export interface Settings {
  readonly endpoints: readonly string[];
  /** Called for each connection to an endpoint that does not say `http://`; undefined: they have plain text. */
  readonly tls: (() => ConnectionOptions) | undefined;
  readonly credentials: Credentials | undefined;
  readonly dialTimeoutMs: number;
  readonly keepalive: { readonly timeMs: number; readonly timeoutMs: number };
  readonly maxRequestBytes: number;
  readonly maxResponseBytes: number;
  /** Whether a member without a leader must reject calls and end streams. Default false. */
  readonly requireLeader?: boolean;
}

export type Credentials = { readonly username: string; readonly password: string } | { readonly token: string };

/** Files and switches of a connection with TLS. */
export interface TlsFlags {
  readonly cert: string;
  readonly key: string;
  readonly ca: string;
  /** The name the server's certificate must have, when not that of the endpoint. */
  readonly serverName?: string;
  readonly isInsecure: boolean;
  readonly skipsVerification?: boolean;
}

const DEFAULT_MAX_REQUEST_BYTES = 2 * 1024 * 1024;
const DEFAULT_MAX_RESPONSE_BYTES = 2 ** 31 - 1;

/** What does not depend on the cluster. */
export function limitsOf(flags: Flags): Omit<Settings, 'endpoints' | 'tls' | 'credentials'> {
  return {
    dialTimeoutMs: flags.number('dial-timeout'),
    keepalive: { timeMs: flags.number('keepalive-time'), timeoutMs: flags.number('keepalive-timeout') },
    maxRequestBytes: flags.number('max-request-bytes') || DEFAULT_MAX_REQUEST_BYTES,
    maxResponseBytes: flags.number('max-recv-bytes') || DEFAULT_MAX_RESPONSE_BYTES,
  };
}

/** @throws Exit when a file was named by an empty string */
export function tlsFlagsOf(flags: Flags): TlsFlags {
  for (const name of ['cert', 'key', 'cacert']) {
    if (flags.isSet(name) && flags.text(name) === '') throw badArguments(`empty string is passed to --${name} option`);
  }
  const serverName = flags.isOn('insecure-discovery') ? '' : flags.text('discovery-srv');
  return {
    cert: flags.text('cert'),
    key: flags.text('key'),
    ca: flags.text('cacert'),
    ...(serverName === '' ? {} : { serverName }),
    isInsecure: flags.isOn('insecure-transport'),
    skipsVerification: flags.isOn('insecure-skip-tls-verify'),
  };
}

/**
 * The result reads the files again when they have changed. While they cannot be used, as between the renewal of a
 * certificate and that of its key, it keeps the earlier ones.
 * @throws Exit when a file cannot be read, or is missing
 */
export function readTls(flags: TlsFlags): Settings['tls'] {
  const { cert, key, ca, serverName, isInsecure, skipsVerification = false } = flags;
  const hasFiles = [cert, key, ca, serverName ?? ''].some((text) => text !== '');
  if (!hasFiles && isInsecure && !skipsVerification) return undefined;
  if ((cert === '') !== (key === '')) {
    throw badArguments(`KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`);
  }
  const paths = [cert, key, ca].filter((path) => path !== '');
  let version = versionOf(paths);
  let options = readOptions(flags);
  return () => {
    const latest = versionOf(paths);
    try {
      if (latest !== undefined && latest !== version) [version, options] = [latest, readOptions(flags)];
    } catch {
      // The next connection tries again.
    }
    return options;
  };
}

/** @returns undefined if a file is missing, or is a pipe, which can be read only once */
function versionOf(paths: readonly string[]): string | undefined {
  try {
    const all = paths.map((path) => statSync(path));
    return all.every((each) => each.isFile())
      ? all.map(({ ino, size, ctimeMs }) => [ino, size, ctimeMs]).join()
      : undefined;
  } catch {
    return undefined;
  }
}

function readOptions(flags: TlsFlags): ConnectionOptions {
  const { cert, key, ca, serverName, skipsVerification } = flags;
  const files = {
    ...(cert === '' ? {} : { cert: readFile(cert), key: readFile(key) }),
    ...(ca === '' ? {} : { ca: readFile(ca) }),
  };
  checkPem(files, flags);
  return {
    ...files,
    ...(files.ca && trustOnly(files.ca)),
    ...(serverName === undefined ? {} : { servername: serverName }),
    ...(skipsVerification ? { rejectUnauthorized: false } : {}),
  };
}

/** Asks for the password where only a name was given. */
export async function credentialsOf({ flags, host, command }: Invocation): Promise<Credentials | undefined> {
  const token = flags.text('auth-jwt-token');
  if (token !== '') return { token };
  const output = command.command.printsFile ? 'stderr' : 'stdout';
  return readCredentials(flags.text('user'), flags.text('password'), () => host.stdin.askSecret('Password: ', output));
}

/** @param user  `name`, or `name:password` where no password is given */
export async function readCredentials(
  user: string,
  password: string,
  ask: () => Promise<string>,
): Promise<Credentials | undefined> {
  if (user === '') return undefined;
  if (password !== '') return { username: user, password };
  const colon = user.indexOf(':');
  return colon < 0
    ? { username: user, password: await ask() }
    : { username: user.slice(0, colon), password: user.slice(colon + 1) };
}

/** @throws Exit for files that are no certificates or keys, or do not belong together */
function checkPem(files: { readonly ca?: Buffer }, { cert, key, ca }: TlsFlags): void {
  if (files.ca !== undefined && !files.ca.includes('-----BEGIN CERTIFICATE-----')) {
    throw badArguments(`${ca} has no certificate in PEM format`);
  }
  try {
    createSecureContext(files);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const isMismatch = code === 'ERR_OSSL_X509_KEY_VALUES_MISMATCH';
    const reason = isMismatch
      ? 'tls: private key does not match public key'
      : `${message} [key: ${key}, cert: ${cert}]`;
    throw badArguments(reason);
  }
}

/** A bundle of all public authorities has a quarter of a megabyte. */
const MAX_PEM_BYTES = 16 * 2 ** 20;

function readFile(path: string): Buffer {
  try {
    return Buffer.from(pemText(readSmallFileSync(path, MAX_PEM_BYTES)));
  } catch (error) {
    throw badArguments(systemMessage('open', path, error));
  }
}

const SYSTEM_TEXTS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EEXIST: 'file exists',
  EISDIR: 'is a directory',
  ENOENT: 'no such file or directory',
  ENOSPC: 'no space left on device',
  ENOTDIR: 'not a directory',
};

/** Why the system refused, in the words of its C library. */
export function systemMessage(call: string, path: string, error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return `${call} ${path}: ${SYSTEM_TEXTS[code] ?? message}`;
}
