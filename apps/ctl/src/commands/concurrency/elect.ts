import { type kv, rpc } from '@kontiki/proto';
import { equals } from '@kontiki/std';
import type { Run } from '../../command-line/command.js';
import { prefixEnd } from '../../formats/prefix-end.js';
import { toBytes, toText } from '../../formats/text.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { interruption } from '../../process/interruption.js';
import { toCallError } from '../../session/call-error.js';
import { type Connected, withLongSession } from '../with-session.js';
import { hold, whileHolding } from './holding.js';

const TTL_SECONDS = 60;
/** Time for a leader to exit before its lease can expire. */
const EXIT_MS = 1000;

export const elect: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [name, proposal, ...more] = args;
  if (name === undefined || more.length > 0) {
    throw badArguments('elect takes one election name argument and an optional proposal argument');
  }
  const isObserver = flags.isOn('listen');
  if (proposal === undefined && !isObserver) throw badArguments('no proposal argument but -l not set');
  if (proposal !== undefined && isObserver) throw badArguments('proposal given but -l is set');
  await withLongSession(invocation, async (connected) => {
    const { signal, stop } = interruption(host);
    if (proposal === undefined) return observe(name, connected, signal).finally(stop);
    const candidate = { name, value: proposal, ttlSeconds: TTL_SECONDS, marginMs: EXIT_MS, interrupted: signal };
    await whileHolding(connected, candidate, (held) =>
      hold(held, connected, signal).catch((error: Exit) => {
        throw new Exit(error.code, `elect: ${error.message}`, { cause: error });
      }),
    ).finally(stop);
  });
};

/** Prints the leader and each of its proclamations, until the program is interrupted. */
async function observe(name: string, { session, print }: Connected, signal: AbortSignal): Promise<void> {
  const prefix = toBytes(`${name}/`);
  const keys = session.client.namespace('', { keys: 'bytes' });
  const { CREATE } = rpc.RangeRequest_SortTarget;
  const { ASCEND } = rpc.RangeRequest_SortOrder;
  const first = { key: prefix, rangeEnd: prefixEnd(prefix), limit: 1, sortTarget: CREATE, sortOrder: ASCEND };
  // After a compaction or a restore, an event `reset` makes the loop read the leader again.
  const watching = { as: 'bytes', onCompacted: 'resync', signal } as const;
  let shown: kv.KeyValue | undefined;
  const show = (header: Partial<rpc.ResponseHeader> | undefined, leader: kv.KeyValue): void => {
    const isShown =
      shown?.modRevision === leader.modRevision && equals(shown.key, leader.key) && equals(shown.value, leader.value);
    shown = leader;
    if (!isShown) print.show('get', { response: rpc.RangeResponse.create({ header, kvs: [leader] }) });
  };
  try {
    while (!signal.aborted) {
      const { header, kvs } = await session.call(rpc.KVDefinition.methods.range, first, { signal });
      const from = (header?.revision ?? 0) + 1;
      const leader = kvs[0];
      if (leader === undefined) {
        for await (const event of keys.watch({ prefix }, { ...watching, from, only: 'put' })) if (event) break;
        continue;
      }
      show(header, leader);
      for await (const event of keys.watch(leader.key, { ...watching, from })) {
        if (event.type !== 'put') break;
        const { value, modRevision, version } = event.kv;
        show({ ...header, revision: event.revision }, { ...leader, value, modRevision, version });
      }
    }
  } catch (error) {
    if (!signal.aborted)
      throw new Exit(ExitCode.Error, `elect: observer lost (${toText(prefix)}: ${(error as Error).message})`, {
        cause: toCallError(error),
      });
  }
}
