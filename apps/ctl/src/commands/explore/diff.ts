import type { kv } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { Run } from '../../command-line/command.js';
import { parseInt64, toCount } from '../../formats/go/integer.js';
import { quote } from '../../formats/go/quote.js';
import { toBytes } from '../../formats/text.js';
import { valueLines } from '../../printers/value-lines.js';
import { badArguments } from '../../process/exit.js';
import { writeStored } from '../../process/write-stored.js';
import type { CallError } from '../../session/call-error.js';
import { merge, pagesOf, pairsOf } from '../../session/pages.js';
import { exitWith, withSession } from '../with-session.js';

/** `+` a key that is new, `-` one that is gone, `~` one with another value; below it the lines that differ, marked alike. */
export const diff: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  if (args.length === 0 || args.length > 2) throw badArguments('diff takes one or two revisions');
  const [from = 0, to = 0] = args.map((text) => {
    const revision = parseInt64(text);
    if ('problem' in revision)
      throw badArguments(`${quote(text)} is not a revision: diff takes numbers, and a key or prefix with --prefix`);
    return toCount(revision.value);
  });
  const prefix = toBytes(flags.text('prefix'));
  await withSession(invocation, async ({ session, limited }) => {
    const print = async (): Promise<void> => {
      const keysAt = (revision: number): AsyncGenerator<kv.KeyValue> =>
        pairsOf(pagesOf(session, prefix, { revision }, limited));
      for await (const [before, after] of merge(keysAt(from), keysAt(to))) {
        if (before?.modRevision === after?.modRevision) continue;
        const sign = before === undefined ? '+' : after === undefined ? '-' : '~';
        const key = toLatin1((before ?? after)!.key);
        const [old, now] = [before, after].map((pair) => pair && toLatin1(pair.value));
        const lines = valueLines({ key, before: old, after: now }, flags.isOn('show-secrets'));
        writeStored(host.stdout, Buffer.from(`${sign} ${key}\n${lines.join('\n')}\n`, 'latin1'));
      }
    };
    await print().catch((error: CallError) => exitWith()(error));
  });
};
