import { type Invocation, inheritedFlags, nameOf } from '../command-line/command.js';
import { applyEnvironment, variableOf } from '../command-line/environment.js';
import { createPrinter, type Printer } from '../printers/printer.js';
import { Log } from '../process/log.js';
import { toCallError } from '../session/call-error.js';
import { endpointsOf } from '../session/discovery.js';
import { failedWith } from '../session/error-kinds.js';
import { type CallOptions, Session } from '../session/session.js';
import { credentialsOf, limitsOf, readTls, type Settings, type TlsFlags, tlsFlagsOf } from '../session/settings.js';

export { exitWith } from '../session/exit-with.js';

/** Variables of `watch` that stand for arguments. */
const WATCH_VARIABLES = ['ETCDCTL_WATCH_KEY', 'ETCDCTL_WATCH_RANGE_END'];
/** Minimum time between two warnings about the same kind of failure. */
const WARNING_INTERVAL_MS = 60_000;

/** What nearly every command needs: where the cluster is, and how results are printed. */
export interface Prepared {
  readonly settings: Settings;
  readonly print: Printer;
  readonly log: Log;
  /** For calls that are to end within `--command-timeout`. */
  readonly limited: Required<Pick<CallOptions, 'timeoutMs'>>;
}

/**
 * Reads the global flags and their environment variables.
 * @param variables  others that the command reads itself
 * @throws Exit
 */
export async function prepare(invocation: Invocation, variables: readonly string[] = []): Promise<Prepared> {
  const { flags, host } = invocation;
  const { log, endpoints, tlsFlags, credentials } = await readFlags(invocation, variables);
  await checkFolderCertificate(tlsFlags.cert, endpoints);
  const print = await createPrinter(flags.text('write-out'), flags.isOn('hex'), host);
  const settings = { ...limitsOf(flags), endpoints, tls: readTls(tlsFlags), credentials };
  return { settings, print, log, limited: { timeoutMs: flags.number('command-timeout') } };
}

/** @throws Exit if the file is the administrator's certificate in a cluster folder, and has expired */
async function checkFolderCertificate(certFile: string, endpoints: readonly string[]): Promise<void> {
  if (!/(?:^|[/\\])admin[/\\]client\.crt$/.test(certFile)) return;
  if (endpoints.every((endpoint) => endpoint.startsWith('http://'))) return;
  // Other users do not wait for this module.
  await (await import('../cluster-folder/admin-expiry.js')).checkAdminFile(certFile);
}

/** {@link prepare} for a caller that prints no results. */
export async function readSettings(invocation: Invocation): Promise<Pick<Prepared, 'settings' | 'log'>> {
  const { log, tlsFlags, ...target } = await readFlags(invocation);
  return { settings: { ...limitsOf(invocation.flags), ...target, tls: readTls(tlsFlags) }, log };
}

async function readFlags(
  invocation: Invocation,
  variables: readonly string[] = [],
): Promise<Pick<Settings, 'endpoints' | 'credentials'> & { readonly log: Log; readonly tlsFlags: TlsFlags }> {
  const { command, flags, host } = invocation;
  const log = new Log(host.stderr);
  const inherited = inheritedFlags(command);
  const known = nameOf(command.command) === 'watch' ? WATCH_VARIABLES : variables;
  applyEnvironment(flags, inherited, host.env, known, log);
  if (flags.isOn('debug')) {
    const sorted = inherited.toSorted((a, b) => (a.name < b.name ? -1 : 1));
    for (const flag of sorted)
      host.stderr.write(`${variableOf(flag)}=${withoutSecrets(flag.name, flags.print(flag))}\n`);
  }
  const endpoints = await endpointsOf(flags, host.stderr);
  const tlsFlags = tlsFlagsOf(flags);
  return { log, endpoints, tlsFlags, credentials: await credentialsOf(invocation) };
}

/** The value of a global flag, for `--debug`. */
function withoutSecrets(name: string, value: string): string {
  if (name === 'user') return value.replace(/:.+/s, ':<hidden>');
  if (name === 'endpoints') return value.replace(/\/\/[^/]*@/g, '//<hidden>@');
  return value !== '' && (name === 'password' || name === 'auth-jwt-token') ? '<hidden>' : value;
}

export interface Connected extends Prepared {
  readonly session: Session;
}

/** Connects to the cluster of the flags as long as the function runs. @throws Exit, and what the function throws */
export async function withSession(invocation: Invocation, use: (connected: Connected) => Promise<void>): Promise<void> {
  const prepared = await prepare(invocation);
  await using session = await Session.open(prepared.settings, prepared.log);
  await use({ ...prepared, session });
}

/**
 * {@link withSession} for a command that runs until it is stopped. It leaves a member that has no leader, and warns of
 * the failures after which the client tries again.
 */
export async function withLongSession(
  invocation: Invocation,
  use: (connected: Connected) => Promise<void>,
): Promise<void> {
  const prepared = await prepare(invocation);
  const { settings, log } = prepared;
  await using session = await Session.open({ ...settings, requireLeader: true }, log);
  const hasPassword = settings.credentials !== undefined && 'password' in settings.credentials;
  const quietUntilMs = new Map<string, number>();
  session.client.on('retry', (error) => {
    const failure = toCallError(error);
    // Tokens expire regularly, and the client has logged in again.
    if (hasPassword && failedWith(failure, 'stale-token')) return;
    const nowMs = invocation.host.now();
    if (nowMs < (quietUntilMs.get(error.code) ?? nowMs)) return;
    quietUntilMs.set(error.code, nowMs + WARNING_INTERVAL_MS);
    log.warn('retrying after a failure', { endpoint: error.endpoint, error: failure.obstacle ?? failure.description });
  });
  await use({ ...prepared, session });
}
