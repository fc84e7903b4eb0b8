import { type DeepPartial, kontiki, type MethodDefinition, rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { phaseText } from '../../printers/rows.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import type { Host } from '../../process/host.js';
import { CallError } from '../../session/call-error.js';
import { failedWith } from '../../session/error-kinds.js';
import { type Connected, exitWith, withSession } from '../with-session.js';
import { joinSettings, memberIdOf } from './member.js';

const { methods } = kontiki.RebuildsDefinition;
const { ADDING, JOINING, PROMOTING, DONE, ABANDONED } = kontiki.Rebuild_Phase;

/** How long calls are repeated that fail: members restart, elect a leader, or have only just connected. */
const PATIENCE_MS = 30_000;
const PAUSE_MS = 500;
/** Polls after which `--wait` requests the promotion: a leader with `--promote-learners-after=0` never promotes. */
const POLLS_BEFORE_PROMOTION = 20;

/**
 * Has the cluster rebuild a member, and follows it until its address is added anew or, with `--wait`, to the end. The
 * cluster does the steps, so this command can be interrupted and repeated.
 */
export const rebuild: Run = async (invocation) => {
  const id = memberIdOf(invocation.args);
  const { host, flags } = invocation;
  await withSession(invocation, async (connected) => {
    const calls = new RebuildCalls(connected);
    const first = await startPatiently(id, calls, host, false);
    let { response } = first;
    const { replacementID, name, peerURLs } = response.rebuild!;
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
      if (phase !== shown && host.stderr.isTerminal)
        host.stderr.write(`${JSON.stringify(name)}: ${phaseText(phase)}\n`);
      if (phase !== shown && phase === JOINING && !first.response.rejoins) {
        host.stderr.write(startHint(name, peerURLs, replacementID, response.members));
      }
      shown = phase;
      if (phase === DONE || (phase !== ADDING && !flags.isOn('wait'))) break;
      if (phase === PROMOTING && ++promotingPolls % POLLS_BEFORE_PROMOTION === 0)
        await promote(replacementID, calls, host);
      await host.sleep(PAUSE_MS);
      ({ response } = await startPatiently(id, calls, host, true));
    }
    connected.print.show('memberList', { response });
  });
};

export const rebuilds: Run = async (invocation) => {
  if (invocation.args.length > 0)
    throw badArguments('member rebuilds takes no arguments: did you mean member rebuild?');
  await withSession(invocation, async (connected) => {
    const response = await new RebuildCalls(connected).callAny(methods.list, {}).catch(exitWith());
    connected.print.show('rebuilds', { response });
  });
};

async function promote(id: bigint, calls: RebuildCalls, { stderr }: Host): Promise<void> {
  try {
    await calls.callAny(rpc.ClusterDefinition.methods.memberPromote, { ID: id });
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    // The leader has promoted it meanwhile.
    if (failedWith(error, 'MemberNotLearner')) return;
    stderr.write(`Member ${hex(id)} cannot be promoted yet: ${error.description}\n`);
  }
}

/** @param isRecorded  whether the cluster is known to have recorded the rebuild */
async function startPatiently(
  id: bigint,
  calls: RebuildCalls,
  host: Host,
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
  readonly #connected: Connected;
  /** The one in use is the first. At the beginning it is whichever the session has connected to. */
  readonly #targets: { readonly endpoint?: string }[];

  constructor(connected: Connected) {
    this.#connected = connected;
    this.#targets = [{}, ...connected.settings.endpoints.map((endpoint) => ({ endpoint }))];
  }

  /** @throws CallError, after which the next call goes to another endpoint; Exit if none knows the method */
  async call<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
  ): Promise<Response> {
    const { session, limited } = this.#connected;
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
        if (attempt >= this.#connected.settings.endpoints.length) throw error;
      }
    }
  }
}

function startHint(name: string, peerUrls: readonly string[], id: bigint, members: readonly rpc.Member[]): string {
  const { variables, forConfigFile } = joinSettings(name, peerUrls.join(','), id, members);
  return (
    'If the member is stopped and still has its data, start it. If it has lost its data or does not join by itself, ' +
    'stop it so that nothing restarts it, move its data directory away, and start it with these settings:\n' +
    `${variables}${forConfigFile}\n`
  );
}

function hex(id: bigint): string {
  return id.toString(16);
}
