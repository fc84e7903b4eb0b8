import { kontiki, type rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../exit.js';
import type { Host } from '../../host.js';
import { phaseText } from '../../printers/rows.js';
import { CallError } from '../../session/call-error.js';
import { type Connected, exitWith, withSession } from '../../session/open.js';
import { joinSettings, memberIdOf } from './member.js';

const { methods } = kontiki.RebuildsDefinition;
const { ADDING, JOINING, DONE, ABANDONED } = kontiki.Rebuild_Phase;

/** How long calls are repeated that fail: members restart, elect a leader, or have only just connected. */
const PATIENCE_MS = 30_000;
const PAUSE_MS = 500;

/** Errors of calls that had no effect, and would fail again. */
const REFUSED = /code = FailedPrecondition desc = (.*)|^etcdserver: (?:permission denied|user name is empty)/;
const UNHEALTHY = /code = Unavailable desc = (unhealthy cluster.*)/;
const UNIMPLEMENTED = /code = Unimplemented/;

/**
 * Has the cluster rebuild a member, and follows it until its address is added anew or, with `--wait`, to the end. The
 * cluster does the steps, so this command can be interrupted and repeated.
 */
export const rebuild: Run = async (invocation) => {
  const id = memberIdOf(invocation.args);
  const { host, flags } = invocation;
  await withSession(invocation, async (connected) => {
    const first = await startPatiently(id, connected, host, false);
    let { response } = first;
    const { replacementID, name, peerURLs } = response.rebuild!;
    if (response.rebuild!.phase === DONE && !first.wasRepeated) {
      throw new Exit(ExitCode.Error, `no member has the ID ${hex(id)}: it has been rebuilt as ${hex(replacementID)}`);
    }
    let shown: kontiki.Rebuild_Phase | undefined;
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
      await host.sleep(PAUSE_MS);
      ({ response } = await startPatiently(id, connected, host, true));
    }
    connected.print.show('memberList', { response });
  });
};

export const rebuilds: Run = async (invocation) => {
  if (invocation.args.length > 0)
    throw badArguments('member rebuilds takes no arguments: did you mean member rebuild?');
  await withSession(invocation, async (connected) => {
    const response = await onEndpointThatRebuilds(connected, (endpoint) =>
      connected.session.call(methods.list, {}, { ...connected.limited, ...endpoint }),
    ).catch(exitWith());
    connected.print.show('rebuilds', { response });
  });
};

/** @param isRecorded  whether the cluster is known to have recorded the rebuild */
async function startPatiently(
  id: bigint,
  connected: Connected,
  host: Host,
  isRecorded: boolean,
): Promise<{ readonly response: kontiki.StartRebuildResponse; readonly wasRepeated: boolean }> {
  const { session, limited } = connected;
  const untilMs = host.now() + PATIENCE_MS;
  for (let wasRepeated = false; ; wasRepeated = true) {
    try {
      const response = await onEndpointThatRebuilds(connected, (endpoint) =>
        session.call(methods.start, { ID: id }, { ...limited, ...endpoint }),
      );
      return { response, wasRepeated };
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      const { message } = error;
      if (message === 'etcdserver: member not found') throw new Exit(ExitCode.Error, `no member has the ID ${hex(id)}`);
      const refused = isRecorded ? null : REFUSED.exec(message);
      if (refused !== null) throw new Exit(ExitCode.Error, refused[1] ?? message);
      if (host.now() >= untilMs) {
        const outlook = isRecorded ? 'The rebuild goes on by itself' : 'The rebuild may have begun';
        throw new Exit(ExitCode.Error, UNHEALTHY.exec(message)?.[1] ?? `${message}. ${outlook}: see "member rebuilds"`);
      }
    }
    await host.sleep(PAUSE_MS);
  }
}

/** Calls any endpoint. If that is an etcd or an earlier release, calls one after the other. */
async function onEndpointThatRebuilds<Response>(
  { settings }: Connected,
  call: (target: { readonly endpoint?: string }) => Promise<Response>,
): Promise<Response> {
  let failure: unknown;
  for (const target of [{}, ...settings.endpoints.map((endpoint) => ({ endpoint }))]) {
    try {
      return await call(target);
    } catch (error) {
      if (error instanceof CallError && UNIMPLEMENTED.test(error.message)) continue;
      if (!('endpoint' in target) || !(error instanceof CallError) || error.obstacle === undefined) throw error;
      failure = error;
    }
  }
  throw (
    failure ??
    new Exit(
      ExitCode.Error,
      'no endpoint can rebuild members: add one of a current Kontiki to --endpoints, ' +
        'or use "member remove" and "member add", and start the member with an empty data directory',
    )
  );
}

function startHint(name: string, peerUrls: readonly string[], id: bigint, members: readonly rpc.Member[]): string {
  return (
    'If the process of the member does not run, start it. If it does not join by itself, because it does not start ' +
    'or has lost its data, move its data away and start it with these settings:\n' +
    `${joinSettings(name, peerUrls.join(','), id, members)}\n`
  );
}

function hex(id: bigint): string {
  return id.toString(16);
}
