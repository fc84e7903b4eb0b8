import { type DeepPartial, kontiki, type MethodDefinition, rpc } from '@kontiki/proto';
import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';
import { CallError } from '../session/call-error.js';
import { failedWith } from '../session/error-kinds.js';
import type { CallOptions, Session } from '../session/session.js';

const { methods } = kontiki.RebuildsDefinition;
const { ADDING, PROMOTING, DONE, ABANDONED } = kontiki.Rebuild_Phase;

/** How long calls are repeated that fail: members restart, elect a leader, or have only just connected. */
const PATIENCE_MS = 30_000;
const PAUSE_MS = 500;
/** Polls after which `--wait` requests the promotion: a leader with `--promote-learners-after=0` never promotes. */
const POLLS_BEFORE_PROMOTION = 20;

export interface Connection {
  readonly session: Session;
  readonly limited: CallOptions;
}

export interface RebuildOptions {
  /** Whether the rebuild is followed to its end, and not only until the member's address is added anew. */
  readonly waits: boolean;
  readonly host: Pick<Host, 'now' | 'sleep'>;
  /** Called with the first response of each phase, and with the first response of all. */
  onPhase(response: kontiki.StartRebuildResponse, first: kontiki.StartRebuildResponse): void;
  onPromotionRefused(id: bigint, reason: string): void;
}

/** Has the cluster rebuild a member, and follows its phases. @returns the last response. @throws Exit */
export async function rebuildMember(
  connection: Connection,
  id: bigint,
  options: RebuildOptions,
): Promise<kontiki.StartRebuildResponse> {
  const { host } = options;
  const calls = new RebuildCalls(connection);
  const first = await startPatiently(id, calls, host, false);
  let { response } = first;
  const { replacementID } = response.rebuild!;
  if (response.rebuild!.phase === DONE && !first.wasRepeated) {
    throw new Exit(ExitCode.Error, `no member has the ID ${hex(id)}: it has been rebuilt as ${hex(replacementID)}`);
  }
  let shown: kontiki.Rebuild_Phase | undefined;
  let promotingPolls = 0;
  for (;;) {
    const { phase } = response.rebuild!;
    if (phase === ABANDONED) {
      throw new Exit(
        ExitCode.Error,
        `member ${hex(id)} is removed, but a later change of members has ended its rebuild`,
      );
    }
    if (phase !== shown) options.onPhase(response, first.response);
    shown = phase;
    if (phase === DONE || (phase !== ADDING && !options.waits)) break;
    if (phase === PROMOTING && ++promotingPolls % POLLS_BEFORE_PROMOTION === 0)
      await promote(replacementID, calls, options);
    await host.sleep(PAUSE_MS);
    ({ response } = await startPatiently(id, calls, host, true));
  }
  return response;
}

/** @throws CallError; Exit if no endpoint knows rebuilds */
export function listRebuilds(connection: Connection): Promise<kontiki.ListRebuildsResponse> {
  return new RebuildCalls(connection).callAny(methods.list, {});
}

async function promote(id: bigint, calls: RebuildCalls, options: RebuildOptions): Promise<void> {
  try {
    await calls.callAny(rpc.ClusterDefinition.methods.memberPromote, { ID: id });
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    // The leader has promoted it meanwhile.
    if (failedWith(error, 'MemberNotLearner')) return;
    options.onPromotionRefused(id, error.description);
  }
}

/** @param isRecorded  whether the cluster is known to have recorded the rebuild */
async function startPatiently(
  id: bigint,
  calls: RebuildCalls,
  host: RebuildOptions['host'],
  isRecorded: boolean,
): Promise<{ readonly response: kontiki.StartRebuildResponse; readonly wasRepeated: boolean }> {
  const untilMs = host.now() + PATIENCE_MS;
  for (let wasRepeated = false; ; wasRepeated = true) {
    try {
      return { response: await calls.call(methods.start, { ID: id }), wasRepeated };
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      const { message, description } = error;
      if (failedWith(error, 'MemberNotFound')) throw new Exit(ExitCode.Error, `no member has the ID ${hex(id)}`);
      if (!isRecorded && failedWith(error, 'rebuild-refused', 'needs-login'))
        throw new Exit(ExitCode.Error, description, { cause: error });
      if (host.now() >= untilMs) {
        if (failedWith(error, 'rebuild-unhealthy')) throw new Exit(ExitCode.Error, description, { cause: error });
        const outlook = isRecorded ? 'The rebuild goes on by itself' : 'The rebuild may have begun';
        throw new Exit(ExitCode.Error, `${message}. ${outlook}: see "member rebuilds"`, { cause: error });
      }
    }
    await host.sleep(PAUSE_MS);
  }
}

/**
 * Calls one endpoint for as long as it responds. That of the member which is being rebuilt does not for some time, and
 * those of etcd and of earlier releases do not know the calls.
 */
class RebuildCalls {
  readonly #connection: Connection;
  /** The one in use is the first. At the beginning it is whichever the session has connected to. */
  readonly #targets: { readonly endpoint?: string }[];

  constructor(connection: Connection) {
    this.#connection = connection;
    this.#targets = [{}, ...connection.session.settings.endpoints.map((endpoint) => ({ endpoint }))];
  }

  /** @throws CallError, after which the next call goes to another endpoint; Exit if none knows the method */
  async call<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
  ): Promise<Response> {
    const { session, limited } = this.#connection;
    for (let [target] = this.#targets; target !== undefined; [target] = this.#targets) {
      try {
        return await session.call(method, request, { ...limited, ...target });
      } catch (error) {
        this.#targets.shift();
        if (failedWith(error, 'unimplemented')) continue;
        if (target.endpoint !== undefined) this.#targets.push(target);
        throw error;
      }
    }
    throw new Exit(
      ExitCode.Error,
      'no endpoint can rebuild members: add one of a current Kontiki to --endpoints, ' +
        'or use "member remove" and "member add", and start the member with an empty data directory',
    );
  }

  /** {@link call} that tries each endpoint once. */
  async callAny<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
  ): Promise<Response> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.call(method, request);
      } catch (error) {
        if (attempt >= this.#connection.session.settings.endpoints.length) throw error;
      }
    }
  }
}

function hex(id: bigint): string {
  return id.toString(16);
}
