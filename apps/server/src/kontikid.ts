import { lookup } from 'node:dns/promises';
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { auditCommand } from './audit/command.js';
import { KONTIKI_VERSION } from './cluster/version.js';
import { checkBootstrap } from './config/bootstrap.js';
import type { ServerOptions } from './config/options.js';
import { parseCommandLine } from './config/parse.js';
import { errorText } from './error-text.js';
import { kontikictlCommand } from './observability/kontikictl-command.js';
import { openLogger, type ServerLogger } from './observability/logger.js';
import { welcomeText } from './observability/welcome.js';
import { closeDebugger } from './runtime/close-debugger.js';
import { processPorts } from './runtime/process-ports.js';
import type { V8Flags } from './runtime/v8-flags.js';
import { V8Mode } from './runtime/v8-mode.js';
import { Server } from './server.js';
import { endBySignal, stopSignals } from './stop-signals.js';
import { MemberRemovedError } from './storage/member-removed-error.js';
import { storedBytes } from './storage/stored-bytes.js';
import { SystemdNotifier } from './systemd.js';

/** Invalid command line, as in other Unix tools. */
const EXIT_USAGE = 2;
const EXIT_FAILED = 1;
/** A larger database takes too long to open without compilers. */
const MAX_SMALL_BYTES = 2 ** 20;

/**
 * The command line program.
 *
 * @param flags - `always` and `small` must be set
 * @param saveCode - called once, when a member serves clients
 */
export async function kontikid(flags: V8Flags, saveCode: () => void): Promise<void> {
  const mode = new V8Mode(flags, processPorts);
  await closeDebugger();
  if (process.argv[2] === 'audit') {
    mode.speedUp();
    process.exitCode = await auditCommand(process.argv.slice(3), (line) => process.stdout.write(`${line}\n`));
    return;
  }
  if (process.argv[2] === 'gateway' || process.argv[2] === 'grpc-proxy') {
    mode.speedUp();
    mode.started();
    const { proxyCommand } = await import('./proxy/main.js');
    return proxyCommand(process.argv.slice(2));
  }
  const parsed = parseCommandLine(process.argv.slice(2), process.env, (path) => readFileSync(path));
  if (parsed.kind === 'print') {
    process.stdout.write(parsed.text);
    return;
  }
  if (parsed.kind === 'fail') return exitWithUsageError(parsed.message);
  // A member with data ignores the bootstrap flags, so only a new one needs valid ones.
  const { dataDirectory, walDirectory = `${dataDirectory}/member/wal` } = parsed.options.member;
  const problem = existsSync(walDirectory) ? undefined : await checkBootstrap(parsed.options, lookup);
  if (problem !== undefined) return exitWithUsageError(problem);

  const isOnTerminal = parsed.hasDefaultLog && process.stderr.isTTY;
  let logger: ServerLogger;
  try {
    logger = openLogger({ ...parsed.options.logging, ...(isOnTerminal && { format: 'terminal' }) });
  } catch (error) {
    return exitWithUsageError((error as Error).message);
  }
  // Files of the database must not be readable by other users.
  process.umask(0o077);
  for (const warning of parsed.warnings) logger.named('config').warn(warning.message, warning.fields);
  const systemd = new SystemdNotifier(process.env, logger.named('systemd'));
  const exitWithError = (message: string, error: unknown): never => {
    logger.fatal(message, { error: errorText(error) });
    logger.flushSync();
    process.exit(EXIT_FAILED);
  };

  let server: Server | undefined;
  const start = async (options: ServerOptions): Promise<Server | undefined> => {
    try {
      server = await Server.start(options, logger);
    } catch (error) {
      if (error instanceof MemberRemovedError) return removed(error);
      return exitWithError('cannot start', error);
    }
    server.failed.catch((error: unknown) => {
      if (error instanceof MemberRemovedError) {
        removed(error).catch((failure: unknown) => exitWithError('cannot join the cluster again', failure));
      } else exitWithError('the member has stopped', error);
    });
    return server;
  };
  const removed = async (error: MemberRemovedError): Promise<Server | undefined> => {
    await server?.stop();
    if (error.initialCluster === undefined) return exitAfterRemoval(logger, error, dataDirectory);
    const keptIn = setAside(parsed.options.member);
    logger
      .named('main')
      .warn('this member was removed and added anew; it joins again with empty data', { 'kept-in': keptIn });
    return start(joining(parsed.options, error.initialCluster));
  };

  if (storedBytes(dataDirectory) > MAX_SMALL_BYTES) mode.speedUp();
  await start(parsed.options);
  mode.started(saveCode);
  for (const signal of stopSignals(process)) {
    process.once(signal, () => {
      systemd.stopping();
      void shutDown(server, logger, signal);
    });
  }
  await systemd.ready();
  if (isOnTerminal) {
    logger.flushSync();
    const [clientUrl = ''] = parsed.options.advertise.clientUrls;
    process.stderr.write(
      welcomeText({
        version: KONTIKI_VERSION,
        clientUrl,
        dataDirectory,
        hasConsole: server?.hasConsole === true,
        kontikictl: kontikictlCommand(),
      }),
    );
  }
}

/** Exits with code 0, so that a supervisor does not restart a member that was removed on purpose. */
async function exitAfterRemoval(logger: ServerLogger, error: Error, dataDirectory: string): Promise<never> {
  logger.named('main').warn(`${error.message}; its data directory is kept but can no longer be used`, {
    'data-dir': dataDirectory,
  });
  await logger.close();
  process.exit(0);
}

/** Renames the directories of a removed member. @returns their new names */
function setAside({ dataDirectory, walDirectory }: ServerOptions['member']): readonly string[] {
  const suffix = `removed-${new Date().toISOString().replace(/[^\d]/g, '').slice(0, 14)}`;
  return [`${dataDirectory}/member`, ...(walDirectory === undefined ? [] : [walDirectory])].map((directory) => {
    const name = `${directory}.${suffix}`;
    renameSync(directory, name);
    return name;
  });
}

/** The options of a new member of a running cluster. */
function joining(options: ServerOptions, initialCluster: string): ServerOptions {
  const { discovery: _, ...clustering } = options.clustering;
  return { ...options, clustering: { ...clustering, initialCluster, initialClusterState: 'existing' } };
}

/** Stops the server, then ends the process with the same signal, so that its parent sees the cause. */
async function shutDown(server: Server | undefined, logger: ServerLogger, signal: NodeJS.Signals): Promise<void> {
  const log = logger.named('main');
  log.info('received signal; shutting down', { signal });
  log.info('closing etcd server');
  try {
    await server?.stop();
    log.info('closed etcd server');
  } catch (error) {
    logger.error('stopping failed', { error: String(error) });
  }
  await logger.close();
  // `once` has removed the handler.
  endBySignal(signal, process);
}

function exitWithUsageError(message: string): void {
  process.stderr.write(`kontikid: ${message}\n`);
  process.exitCode = EXIT_USAGE;
}
