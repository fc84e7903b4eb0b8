import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { checkBootstrap, KONTIKI_VERSION } from '@kontiki/cluster';
import { defaultLogFormat, openLogger, type ServerLogger } from '@kontiki/daemon/log';
import { errorText, SystemdNotifier, shutDownOnSignal } from '@kontiki/daemon/process';
import { MAX_CONFIG_BYTES } from '@kontiki/daemon/settings';
import { MemberRemovedError } from '@kontiki/datadir';
import { type ProcessSignals, readSmallFileSync, systemClock, systemResolver } from '@kontiki/std/node';
import { auditCommand } from '../audit/command.js';
import { configFileHint } from '../config/ignored-settings.js';
import type { ServerOptions } from '../config/options.js';
import { findConfigFile, parseCommandLine } from '../config/parse.js';
import { availableMemoryBytes } from '../member/system/process-memory.js';
import { kontikictlCommand } from '../observability/kontikictl-command.js';
import { RecordingLogger } from '../observability/recording-logger.js';
import { Server } from '../server/server.js';
import { START_GRACE_MS, Supervisor } from '../server/supervisor.js';
import { closeDebugger } from './close-debugger.js';
import { configureHeap } from './heap.js';
import { checkPackagedEtcd } from './packaged-etcd.js';
import { makeGlobalsPlain } from './plain-globals.js';
import { welcomeText } from './welcome.js';
import { leaveWorkingDirectory } from './working-directory.js';

/** Invalid command line, as in other Unix tools. */
const EXIT_USAGE = 2;
const EXIT_FAILED = 1;

/** The command line program. */
export async function kontikid(signals: ProcessSignals): Promise<void> {
  await closeDebugger();
  // Else grpc-js prints each header of a client that it finds invalid, also a token, between the lines of the log.
  process.env['GRPC_VERBOSITY'] ??= 'NONE';
  if (process.argv[2] === 'audit') {
    process.exitCode = await auditCommand(process.argv.slice(3), (line) => process.stdout.write(`${line}\n`));
    return;
  }
  makeGlobalsPlain();
  if (process.argv[2] === 'gateway' || process.argv[2] === 'grpc-proxy') {
    const { proxyCommand } = await import('@kontiki/proxy');
    configureHeap(availableMemoryBytes());
    return proxyCommand(process.argv.slice(2), signals);
  }
  const parsed = parseCommandLine(process.argv.slice(2), process.env, (path) =>
    readSmallFileSync(path, MAX_CONFIG_BYTES),
  );
  if (parsed.kind === 'print') {
    process.stdout.write(parsed.text);
    return;
  }
  if (parsed.kind === 'fail') return exitWithUsageError(parsed.message);
  const configFile = findConfigFile(process.argv.slice(2), process.env);
  // A configuration file replaces the variables of the unit.
  const refusal = configFile === undefined ? checkPackagedEtcd(parsed.options, process.env) : undefined;
  if (refusal !== undefined) return exitWithUsageError(refusal);
  // A member with data ignores the bootstrap flags, so only a new one needs valid ones.
  const { dataDirectory, walDirectory = `${dataDirectory}/member/wal` } = parsed.options.member;
  const isPod = parsed.options.clustering.statefulSet !== undefined;
  const problem =
    isPod || existsSync(walDirectory) ? undefined : await checkBootstrap(parsed.options, systemResolver.address);
  if (problem !== undefined) {
    const hint = configFileHint(problem, configFile);
    return exitWithUsageError(hint === undefined ? problem : `${problem} (${hint})`);
  }

  const isOnTerminal = parsed.hasDefaultLog && defaultLogFormat(process) === 'terminal';
  let logger: ServerLogger;
  try {
    const log = openLogger({ ...parsed.options.logging, ...(isOnTerminal && { format: 'terminal' }) });
    logger = new RecordingLogger(log, systemClock);
  } catch (error) {
    return exitWithUsageError((error as Error).message);
  }
  // Files of the database must not be readable by other users.
  process.umask(0o077);
  for (const warning of parsed.warnings) logger.named('config').warn(warning.message, warning.fields);
  systemResolver.logTo(logger.named('dns'));
  const systemd = new SystemdNotifier(process.env, logger.named('systemd'));
  const exitWithError = (message: string, error: unknown): never => {
    const hint = configFileHint(errorText(error), configFile);
    logger.fatal(message, { error: errorText(error), ...(hint !== undefined && { hint }) });
    logger.flushSync();
    process.exit(EXIT_FAILED);
  };

  const { memoryBudgetBytes = availableMemoryBytes() } = parsed.options.limits;
  const options = {
    ...parsed.options,
    configFile: configFile && resolve(configFile),
    limits: { ...parsed.options.limits, memoryBudgetBytes },
  };
  configureHeap(memoryBudgetBytes);

  if (isPod) {
    const { Pod } = await import('../kubernetes/pod.js');
    const pod = await Pod.open(options, logger).catch((error: unknown) => exitWithError('cannot start', error));
    shutDownOnSignal(signals, logger, () => pod.stop());
    return pod.run().catch((error: unknown) => exitWithError('the member has stopped', error));
  }

  const supervisor = new Supervisor((signal) => Server.start(options, logger, { signal }));
  shutDownOnSignal(signals, logger, async () => {
    systemd.stopping();
    logger.named('main').info('closing etcd server');
    await supervisor.stop(START_GRACE_MS);
    logger.named('main').info('closed etcd server');
  });
  let starts = 0;
  supervisor
    .run((server, until) => {
      systemd.started(server);
      if (++starts === 1 && !until.aborted) {
        leaveWorkingDirectory(options);
        if (isOnTerminal) welcome(options, server, logger);
      }
      return server.failed;
    })
    .catch((error: unknown) => {
      if (!(error instanceof MemberRemovedError))
        return exitWithError(supervisor.server === undefined ? 'cannot start' : 'the member has stopped', error);
      // Only a signal ends a rejoin, and its handler ends the process.
      return error.rejoins ? undefined : exitAfterRemoval(logger, error, dataDirectory);
    });
}

function welcome({ advertise, member }: ServerOptions, { hasConsole }: Server, logger: ServerLogger): void {
  logger.flushSync();
  // The terminal may have been closed during the start.
  process.stderr.on('error', () => {});
  const [clientUrl = ''] = advertise.clientUrls;
  const { dataDirectory } = member;
  process.stderr.write(
    welcomeText({ version: KONTIKI_VERSION, clientUrl, dataDirectory, hasConsole, kontikictl: kontikictlCommand() }),
  );
}

/** Exits with code 0, so that a supervisor does not restart a member that was removed on purpose. */
async function exitAfterRemoval(
  logger: ServerLogger,
  error: MemberRemovedError,
  dataDirectory: string,
): Promise<never> {
  logger.named('main').warn(`${error.message}; its data directory is kept but can no longer be used`, {
    'data-dir': dataDirectory,
    remedy: error.remedy,
  });
  await logger.close();
  process.exit(0);
}

function exitWithUsageError(message: string): void {
  process.stderr.write(`kontikid: ${message}\n`);
  process.exitCode = EXIT_USAGE;
}
