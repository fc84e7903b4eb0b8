import { type DeepPartial, rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { Flags } from '../../command-line/flag.js';
import { usageText } from '../../command-line/help.js';
import { parseArguments } from '../../command-line/parse.js';
import { Exit, ExitCode, inputTooLarge } from '../../process/exit.js';
import { type Host, MAX_INPUT_BYTES } from '../../process/host.js';
import { exitWith, withSession } from '../with-session.js';
import { parseCompare } from './compare.js';
import { deleteRequest } from './del.js';
import { DELETE, GET, PUT } from './flags.js';
import { rangeRequest } from './get.js';
import { putRequest } from './put.js';
import { splitWords } from './words.js';

const MIN_LINE_BYTES = 256;

type Operation = DeepPartial<rpc.RequestOp>;

export const txn: Run = async (invocation) => {
  const { flags, host } = invocation;
  const prompt = (text: string): void => {
    if (flags.isOn('interactive')) host.stdout.write(`${text}\n`);
  };
  await withSession(invocation, async ({ session, print }) => {
    prompt('compares:');
    const compare = await readBlock(host, parseCompare);
    prompt('success requests (get, put, del):');
    const success = await readBlock(host, (line) => parseOperation(line, host));
    prompt('failure requests (get, put, del):');
    const failure = await readBlock(host, (line) => parseOperation(line, host));
    await refuseFurtherLines(host);
    const request = { compare, success, failure };
    const response = await session.call(rpc.KVDefinition.methods.txn, request).catch(exitWith());
    print.show('txn', { response });
  });
};

/** Lines up to an empty one. @throws Exit when the input ends before that */
async function readBlock<T>({ stdin }: Host, parse: (line: string) => T | Promise<T>): Promise<T[]> {
  const parsed: T[] = [];
  for (let length = 0; ;) {
    const line = (await stdin.readLine())?.trim();
    if (line === undefined) throw new Exit(ExitCode.InvalidInput, 'EOF');
    if (line === '') return parsed;
    // A parsed line takes some hundred bytes, however short it is.
    length += Math.max(line.length, MIN_LINE_BYTES);
    if (length > MAX_INPUT_BYTES) throw inputTooLarge('the transaction', MAX_INPUT_BYTES);
    parsed.push(await parse(line));
  }
}

/**
 * A misplaced empty line would otherwise drop the commands after it. Only input that has arrived is checked, because a
 * terminal or a program may keep it open until the result is printed.
 */
async function refuseFurtherLines({ stdin, sleep }: Host): Promise<void> {
  for (;;) {
    const line = await Promise.race([stdin.readLine(), sleep(0)]);
    if (typeof line !== 'string') return;
    if (line.trim() === '') continue;
    throw new Exit(
      ExitCode.InvalidInput,
      'the input goes on after the three parts of the transaction: each empty line ends a part, so remove the extra ones',
    );
  }
}

/** A `get`, `put` or `del` with its flags. */
async function parseOperation(line: string, host: Host): Promise<Operation> {
  const [name = '', ...words] = splitWords(line);
  if (words.length === 0) throw new Exit(ExitCode.InvalidInput, `invalid txn compare request: ${line}`);
  const known = { get: GET, put: PUT, del: DELETE }[name];
  const flags = new Flags(known?.flags ?? []);
  const parsed = parseArguments(words, flags);
  if (known !== undefined && 'problem' in parsed) {
    const command = { ...known, summary: '', load: async () => txn };
    host.stderr.write(`${usageText({ command, parents: [{ use: '', summary: '' }] })}\n`);
  }
  if (known === undefined || 'problem' in parsed) {
    throw new Exit(ExitCode.InvalidInput, `invalid txn request: ${line}`);
  }
  if (name === 'get') return { request: { $case: 'requestRange', value: rangeRequest(parsed.args, flags) } };
  if (name === 'put') {
    return { request: { $case: 'requestPut', value: await putRequest(parsed.args, flags, host.stdin) } };
  }
  return { request: { $case: 'requestDeleteRange', value: deleteRequest(parsed.args, flags) } };
}
