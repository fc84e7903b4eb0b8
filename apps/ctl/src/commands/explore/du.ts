import { kontiki } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { Run } from '../../command-line/command.js';
import { quote } from '../../formats/go/quote.js';
import { toBytes, toText } from '../../formats/text.js';
import { badArguments, ExitCode } from '../../process/exit.js';
import { failedWith } from '../../session/error-kinds.js';
import { exitWith, withSession } from '../with-session.js';

/** What comes first has more of it. */
const WEIGHTS: ReadonlyMap<string, (entry: kontiki.UsageEntry) => number> = new Map([
  ['size', ({ current, history }: kontiki.UsageEntry) => current!.bytes + history!.bytes],
  ['keys', ({ current }) => current!.count],
  ['writes', ({ written }) => written!.count],
  // The order of the response.
  ['name', () => 0],
]);

const UNKNOWN_TO_SERVER =
  'this server cannot tell what fills its database: etcd lacks the call. "tree" counts keys on any server';

export const du: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [prefix = '', ...more] = args;
  if (more.length > 0) throw badArguments('du takes one prefix at the most');
  const weightOf = WEIGHTS.get(flags.text('sort'));
  if (weightOf === undefined)
    throw badArguments(`--sort is one of ${[...WEIGHTS.keys()].join(', ')}, not ${quote(flags.text('sort'))}`);
  await withSession(invocation, async ({ session, print, limited }) => {
    const request = {
      prefix: toBytes(prefix),
      separator: toBytes(flags.text('separator')),
      from: toBytes(flags.text('from')),
    };
    const response = await session
      .call(kontiki.UsageDefinition.methods.measure, request, limited)
      .catch(
        exitWith(ExitCode.Error, (message, error) =>
          failedWith(error, 'unimplemented') ? UNKNOWN_TO_SERVER : message,
        ),
      );
    const entries = response.entries.toSorted((a, b) => weightOf(b) - weightOf(a));
    const listed = await session
      .call(kontiki.QuotasDefinition.methods.list, { local: true }, limited)
      .catch((error: Error) => (failedWith(error, 'unimplemented') ? { quotas: [] } : exitWith()(error)));
    const quotas = listed.quotas.filter(({ quota }) => overlap(toLatin1(quota!.prefix), toLatin1(request.prefix)));
    print.show('usage', { response: { ...response, entries }, ...(quotas.length > 0 && { quotas }) });
    const rest = entries.find(({ kind }) => kind === kontiki.UsageEntry_Kind.REST);
    if (rest !== undefined) host.stderr.write(`The rest is listed by --from ${quote(toText(rest.key))}\n`);
  });
};

function overlap(prefix: string, other: string): boolean {
  return prefix.startsWith(other) || other.startsWith(prefix);
}
