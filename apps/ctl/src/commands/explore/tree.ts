import type { Run } from '../../command-line/command.js';
import { forCell, toBytes, toText } from '../../formats/text.js';
import { badArguments } from '../../process/exit.js';
import { pagesOf } from '../../session/pages.js';
import { exitWith, withSession } from '../with-session.js';
import { KeyTree } from './key-tree.js';

export const tree: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [prefix = '', ...more] = args;
  if (more.length > 0) throw badArguments('tree takes one prefix at the most');
  await withSession(invocation, async ({ session, limited }) => {
    const keys = new KeyTree();
    const request = { keysOnly: true, revision: Math.max(flags.number('rev'), 0) };
    const read = async (): Promise<void> => {
      for await (const { kvs } of pagesOf(session, toBytes(prefix), request, limited)) {
        for (const { key } of kvs) keys.add(toText(key));
      }
    };
    await read().catch(exitWith());
    for (const line of keys.lines(flags.number('depth') || Number.POSITIVE_INFINITY))
      host.stdout.write(`${forCell(line)}\n`);
  });
};
