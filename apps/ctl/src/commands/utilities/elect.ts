import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../exit.js';
import { prefixEnd } from '../../prefix-end.js';
import { toCallError } from '../../session/call-error.js';
import { Candidacy } from '../../session/candidacy.js';
import { toBytes, toText } from '../../text.js';
import { type Connected, exitWith, withSession } from '../with-session.js';
import { interruption } from './interruption.js';
import { hold } from './lock.js';

const TTL_SECONDS = 60;

export const elect: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [name, proposal, ...more] = args;
  if (name === undefined || more.length > 0) {
    throw badArguments('elect takes one election name argument and an optional proposal argument');
  }
  const isObserver = flags.isOn('listen');
  if (proposal === undefined && !isObserver) throw badArguments('no proposal argument but -l not set');
  if (proposal !== undefined && isObserver) throw badArguments('proposal given but -l is set');
  await withSession(invocation, async (connected) => {
    const { signal, stop } = interruption(host);
    if (proposal === undefined) return observe(name, connected, signal).finally(stop);
    const candidate = { name, value: proposal, ttlSeconds: TTL_SECONDS };
    const candidacy = await Candidacy.create(connected.session, host, candidate).catch(exitWith());
    try {
      await candidacy.waitUntilOldest(signal).catch(exitWith());
      await hold(candidacy, connected, signal).catch((error: Exit) => {
        throw new Exit(error.code, `elect: ${error.message}`, { cause: error });
      });
    } finally {
      stop();
      await candidacy.release().catch(() => undefined);
    }
  });
};

/** Prints the leader and each of its proclamations, until the program is interrupted. */
async function observe(name: string, { session, print }: Connected, signal: AbortSignal): Promise<void> {
  const prefix = toBytes(`${name}/`);
  const keys = session.client.namespace('', { keys: 'bytes' });
  const { CREATE } = rpc.RangeRequest_SortTarget;
  const { ASCEND } = rpc.RangeRequest_SortOrder;
  const first = { key: prefix, rangeEnd: prefixEnd(prefix), limit: 1, sortTarget: CREATE, sortOrder: ASCEND };
  try {
    while (!signal.aborted) {
      const { header, kvs } = await session.call(rpc.KVDefinition.methods.range, first);
      const from = (header?.revision ?? 0) + 1;
      const leader = kvs[0];
      if (leader === undefined) {
        for await (const event of keys.watch({ prefix }, { from, only: 'put', signal })) if (event) break;
        continue;
      }
      print.show('get', { response: rpc.RangeResponse.create({ header, kvs }) });
      for await (const event of keys.watch(leader.key, { from, as: 'bytes', signal })) {
        if (event.type === 'delete') break;
        const { value, modRevision, version } = event.kv;
        const changed = { ...leader, value, modRevision, version };
        const response = { header: { ...header, revision: event.revision }, kvs: [changed] };
        print.show('get', { response: rpc.RangeResponse.create(response) });
      }
    }
  } catch (error) {
    if (!signal.aborted)
      throw new Exit(ExitCode.Error, `elect: observer lost (${toText(prefix)}: ${(error as Error).message})`, {
        cause: toCallError(error),
      });
  }
}
