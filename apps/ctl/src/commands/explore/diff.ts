import type { kv } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { parseInt64, toCount } from '../../formats/go/integer.js';
import { quote } from '../../formats/go/quote.js';
import { asBuffer, toBytes } from '../../formats/text.js';
import { markedLines } from '../../printers/marked-lines.js';
import { badArguments } from '../../process/exit.js';
import { writeStored } from '../../process/write-stored.js';
import type { CallError } from '../../session/call-error.js';
import { type Page, pagesOf } from '../../session/pages.js';
import { exitWith, withSession } from '../with-session.js';

/** `+` a key that is new, `-` one that is gone, `~` one with another value; below it the value, with its lines marked alike. */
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
        const lines = `${sign} ${latin1((before ?? after)!.key)}\n${marked('-', before)}${marked('+', after)}`;
        writeStored(host.stdout, Buffer.from(lines, 'latin1'));
      }
    };
    await print().catch((error: CallError) => exitWith()(error));
  });
};

function marked(sign: string, pair: kv.KeyValue | undefined): string {
  return pair === undefined ? '' : markedLines(sign, latin1(pair.value));
}

function latin1(bytes: Uint8Array): string {
  return asBuffer(bytes).toString('latin1');
}

async function* pairsOf(pages: AsyncIterable<Page>): AsyncGenerator<kv.KeyValue, void, undefined> {
  for await (const { kvs } of pages) yield* kvs;
}

/** Two ordered lists side by side: a key that is in one of them only has nothing beside it. */
async function* merge(
  left: AsyncIterator<kv.KeyValue>,
  right: AsyncIterator<kv.KeyValue>,
): AsyncGenerator<readonly [kv.KeyValue | undefined, kv.KeyValue | undefined], void, undefined> {
  const next = async (pairs: AsyncIterator<kv.KeyValue>): Promise<kv.KeyValue | undefined> => {
    const { done, value } = await pairs.next();
    return done ? undefined : value;
  };
  let [a, b] = [await next(left), await next(right)];
  while (a !== undefined || b !== undefined) {
    const order = a === undefined ? 1 : b === undefined ? -1 : Buffer.compare(a.key, b.key);
    yield [order <= 0 ? a : undefined, order >= 0 ? b : undefined];
    [a, b] = [order <= 0 ? await next(left) : a, order >= 0 ? await next(right) : b];
  }
}
