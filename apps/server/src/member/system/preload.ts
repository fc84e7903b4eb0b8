/*
 * Loads optional modules at the start. Nothing may be imported later: the installed files may have been replaced by then.
 */
import { JwtTokens } from '@kontiki/auth/node';
import type { ServerLogger } from '@kontiki/daemon/log';
import type { Profiles } from '@kontiki/daemon/profiling';
import { systemClock } from '@kontiki/std/node';
import type { ServerOptions } from '../../config/options.js';
import { type ConsoleFiles, readConsoleFiles } from '../../console/files.js';
import type { DiscoveredCluster } from '../../discovery/main.js';
import { createSnapshotBuilder } from '../../storage/snapshot-worker-pool.js';
import type { Tracing } from '../../tracing/tracing.js';
import type { MemberDependencies } from '../context/dependencies.js';
import { readInitialRootPassword } from './initial-root.js';
import { readTokenKeys, tokenKeyIdOf } from './token-keys.js';

export interface PreloadedModules extends Pick<MemberDependencies, 'jwt' | 'streamSnapshot' | 'createGrpcEngine'> {
  /** `undefined` without `--initial-root-password-file`. */
  readonly initialRootPassword: string | undefined;
  /** `undefined` if `--initial-cluster` names the members. */
  readonly discover: (() => Promise<DiscoveredCluster>) | undefined;
  /** `undefined` without `--enable-distributed-tracing`. */
  readonly tracing: Tracing | undefined;
  /** `undefined` without `--enable-pprof`. */
  readonly profiles: Profiles | undefined;
  /** Absent if tokens are not signed. */
  readonly tokenKeyId?: string;
  /** Empty if the console is off or was not built. */
  readonly consoleFiles: ConsoleFiles;
}

/** @throws Error that names a key or password file that cannot be used, or a package that is missing */
export async function preloadModules(options: ServerOptions, logger: ServerLogger): Promise<PreloadedModules> {
  return {
    initialRootPassword: await readInitialRootPassword(options.auth),
    createGrpcEngine: await loadGrpcEngine(options, logger),
    discover: await loadDiscovery(options, logger),
    tracing: await loadTracing(options, logger),
    profiles: options.profiles ? await (await import('@kontiki/daemon/profiling')).openProfiles() : undefined,
    ...(await openTokens(options)),
    streamSnapshot: createSnapshotBuilder(systemClock),
    consoleFiles: options.listening.console === 'off' ? new Map() : await loadConsoleFiles(),
  };
}

/** Kept for a member that starts again in this process, to rejoin its cluster. */
let consoleFiles: ConsoleFiles | undefined;

async function loadConsoleFiles(): Promise<ConsoleFiles> {
  consoleFiles ??= await readConsoleFiles();
  return consoleFiles;
}

/** @returns `undefined` for the built-in engine */
async function loadGrpcEngine(
  { listening, limits }: ServerOptions,
  logger: ServerLogger,
): Promise<PreloadedModules['createGrpcEngine']> {
  if (listening.grpcEngine !== 'grpc-js') return undefined;
  const { loadGrpcJs } = await import('@kontiki/daemon/grpc-js');
  return loadGrpcJs({ logger: logger.named('rpc'), memoryBudgetBytes: limits.memoryBudgetBytes });
}

async function loadTracing(options: ServerOptions, logger: ServerLogger): Promise<Tracing | undefined> {
  if (options.tracing === undefined) return undefined;
  const { openTracing } = await import('../../tracing/main.js');
  return openTracing(options.tracing, options, logger.named('tracing'));
}

/** @returns `undefined` if `--initial-cluster` names the members */
async function loadDiscovery(options: ServerOptions, logger: ServerLogger): Promise<PreloadedModules['discover']> {
  const { discovery } = options.clustering;
  if (discovery === undefined) return undefined;
  const { discoverCluster } = await import('../../discovery/main.js');
  return () => discoverCluster(discovery, options, logger.named('discovery'));
}

/** @throws Error that names the file */
async function openTokens({
  auth: { jwt },
  tls,
}: ServerOptions): Promise<Pick<PreloadedModules, 'jwt' | 'tokenKeyId'>> {
  if (jwt === undefined) return { jwt };
  const { algorithm, ttlSeconds } = jwt;
  const keys = await readTokenKeys(jwt, tls.readableKeys);
  try {
    const tokens = new JwtTokens({ clock: systemClock, algorithm, ttlSeconds, ...keys });
    await tokens.loaded();
    return { jwt: tokens, tokenKeyId: await tokenKeyIdOf(algorithm, keys) };
  } catch (error) {
    throw new Error(`the keys of --auth-token cannot be used: ${(error as Error).message}`, { cause: error });
  }
}
