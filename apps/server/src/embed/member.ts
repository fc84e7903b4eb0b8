import { existsSync } from 'node:fs';
import { checkBootstrap } from '@kontiki/cluster';
import { openLogger, type ServerLogger } from '@kontiki/daemon/log';
import { nodeVersionProblem } from '@kontiki/daemon/process';
import { Deferred, noopLogger } from '@kontiki/std';
import { stayAlive, systemClock, systemResolver } from '@kontiki/std/node';
import { RecordingLogger } from '../observability/recording-logger.js';
import { type BoundUrls, keepBoundPorts } from '../server/bound-ports.js';
import { type ListenAddresses, Server } from '../server/server.js';
import { Supervisor } from '../server/supervisor.js';
import { EmbeddedLogger } from './embedded-logger.js';
import { type MemberOptions, MemberOptionsError, parseMemberOptions } from './member-options.js';

/**
 * Starts a member of a cluster in this process. Resolves when it listens; clients that connect before it is `ready` wait.
 *
 * It leaves the process alone: it handles no signals, does not exit, and shares nothing with other members.
 *
 * @throws MemberOptionsError; Error if an address cannot be bound
 */
export async function startMember(options: MemberOptions): Promise<Member> {
  const tooOld = nodeVersionProblem();
  if (tooOld !== undefined) throw new Error(tooOld);
  const { options: parsed, warnings } = parseMemberOptions(options);
  const { dataDirectory, walDirectory = `${dataDirectory}/member/wal` } = parsed.member;
  const problem = existsSync(walDirectory) ? undefined : await checkBootstrap(parsed, systemResolver.address);
  if (problem !== undefined) throw new MemberOptionsError(problem);
  const logger = new RecordingLogger(openMemberLogger(options, parsed.logging), systemClock);
  for (const { message, fields } of warnings) logger.named('config').warn(message, fields);
  const listening = new Deferred<ListenAddresses>();
  let next = parsed;
  const onListening = (addresses: ListenAddresses, bound: BoundUrls): void => {
    next = keepBoundPorts(next, bound);
    listening.resolve(addresses);
  };
  const supervisor = new Supervisor((signal) => Server.start(next, logger, { signal, onListening }));
  const first = new Deferred<RunningServer>();
  const failed: Promise<void> = supervisor.run((server) => {
    first.resolve({ failed, stop: () => supervisor.stop() });
    return server.failed;
  });
  failed.catch(first.reject);
  const server = first.promise;
  try {
    // It may fail before.
    return new Member(await Promise.race([listening.promise, server.then(() => listening.promise)]), server, logger);
  } catch (error) {
    await logger.close();
    throw error;
  }
}

function openMemberLogger(
  { logger, logOutputs }: MemberOptions,
  logging: Parameters<typeof openLogger>[0],
): ServerLogger {
  return logger === undefined && logOutputs !== undefined
    ? openLogger(logging)
    : new EmbeddedLogger(logger ?? noopLogger);
}

/** The server of a member, including those that replace it when the member rejoins its cluster. */
interface RunningServer {
  readonly failed: Promise<unknown>;
  stop(): Promise<void>;
}

/** A member that runs in this process. */
export class Member {
  /** `host:port` of each address for clients, as client libraries take them. */
  readonly endpoints: readonly string[];
  /** The same as URLs. */
  readonly clientUrls: readonly string[];
  /** URLs for other members. */
  readonly peerUrls: readonly string[];
  /**
   * Resolves when clients are served, or after waiting five seconds for the cluster, so that the members of one cluster
   * can be started one after another. Rejects with the error if the member could not start.
   */
  readonly ready: Promise<void>;
  /**
   * Resolves after `stop`. Rejects with the error if the member had to stop by itself, for example because a sync failed or it was
   * removed from the cluster: like an `error` event, that ends the process if it is not handled.
   */
  readonly stopped: Promise<void>;
  readonly #server: Promise<RunningServer>;
  readonly #logger: ServerLogger;
  readonly #stopDnsLog: () => void;
  readonly #end = new Deferred<void>();
  #stopping: Promise<void> | undefined;

  /** @internal Use {@link startMember}. */
  constructor({ clientUrls, peerUrls }: ListenAddresses, server: Promise<RunningServer>, logger: ServerLogger) {
    this.clientUrls = clientUrls;
    this.peerUrls = peerUrls;
    this.endpoints = clientUrls.map((url) => url.replace(/^https?:\/\//, ''));
    this.#server = server;
    this.#logger = logger;
    this.#stopDnsLog = systemResolver.logTo(logger.named('dns'));
    server.catch(this.#stopDnsLog);
    this.stopped = this.#end.promise;
    this.ready = server.then(({ failed }) => {
      // `stopped` has the first error, and `stop` that of the cleanup.
      failed.catch((error: unknown) => this.#stop(() => this.#end.reject(error))).catch(() => {});
    });
  }

  /**
   * Completes the requests in progress, then closes everything. Resolves when all data is durable. The ports and the
   * directory are free even if it rejects.
   */
  stop(): Promise<void> {
    return this.#stop(() => this.#end.resolve());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #stop(report: () => void): Promise<void> {
    // Without its sockets the process would end while the member waits for a timer.
    this.#stopping ??= this.#close().finally(stayAlive()).finally(report);
    return this.#stopping;
  }

  async #close(): Promise<void> {
    // A failed start has closed everything; `ready` has its error.
    const server = await this.#server.catch(() => undefined);
    this.#stopDnsLog();
    try {
      await server?.stop();
    } finally {
      await this.#logger.close();
    }
  }
}
