import { type DeepPartial, rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { quote } from '../../formats/go/quote.js';
import { badArguments } from '../../process/exit.js';
import type { Host } from '../../process/host.js';
import { showHint } from '../../session/explain.js';
import { exitWith, withSession } from '../with-session.js';
import { prefixHint } from './hints.js';
import { checkRangeFlags, keyRange } from './range.js';

/** In which a user may still end the program. */
const CANCEL_DELAY_MS = 2_000;

export const del: Run = async (invocation) => {
  const request = await deleteRequest(invocation.args, invocation.flags, invocation.host);
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(rpc.KVDefinition.methods.deleteRange, request, limited).catch(exitWith());
    print.show('delete', { response });
    if (response.deleted === 0) showHint(invocation.host, prefixHint(invocation));
  });
};

/** Warns and waits before a range is deleted that was not asked for by a flag. */
export async function deleteRequest(
  args: readonly string[],
  flags: Flags,
  { stderr, sleep }: Pick<Host, 'stderr' | 'sleep'>,
): Promise<DeepPartial<rpc.DeleteRangeRequest>> {
  if (args.length === 0 || args.length > 2) {
    throw badArguments('del command needs one argument as key and an optional argument as range_end');
  }
  checkRangeFlags(flags);
  const range = keyRange(args, flags);
  if (args.length === 2 && !flags.isOn('range')) {
    stderr.write(
      `Warning: Keys between ${quote(args[0]!)} and ${quote(args[1]!)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.\n`,
    );
    await sleep(CANCEL_DELAY_MS);
  }
  return { ...range, prevKv: flags.isOn('prev-kv') };
}
