import { rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyBytes } from '../../test/any-text.js';
import { quote } from '../formats/go/quote.js';
import { forTerminal, toBytes, toText } from '../formats/text.js';
import type { Host } from '../process/host.js';
import { ProcessOutput } from '../process/process-output.js';
import { createPrinter } from './printer.js';

type Pair = { readonly key: Uint8Array; readonly value: Uint8Array };

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex').replace(/../g, '\\x$&');
const base64 = (bytes: Uint8Array): string | undefined => Buffer.from(bytes).toString('base64') || undefined;
const fields = ({ key, value }: Pair): string =>
  `"Key" : ${quote(toText(key))}\n"CreateRevision" : 0\n"ModRevision" : 0\n"Version" : 0\n` +
  `"Value" : ${quote(toText(value))}\n"Lease" : 0\n`;

/** The reference model: the whole output as one text. */
const MODELS: Readonly<Record<string, (pairs: readonly Pair[]) => string>> = {
  simple: (pairs) => pairs.map(({ key, value }) => `${toText(key)}\n${toText(value)}\n`).join(''),
  'simple --hex': (pairs) => pairs.map(({ key, value }) => `${hex(key)}\n${hex(value)}\n`).join(''),
  fields: (pairs) =>
    `"ClusterID" : 0\n"MemberID" : 0\n"RaftTerm" : 0\n${pairs.map(fields).join('')}"More" : false\n"Count" : 0\n`,
  json: (pairs) =>
    `${JSON.stringify({ kvs: pairs.map(({ key, value }) => ({ key: base64(key), value: base64(value) })) })}\n`,
};

/** Some are longer than a batch of the output. */
const anyValue = fc.oneof(
  { weight: 15, arbitrary: anyBytes },
  { weight: 1, arbitrary: anyBytes.map((bytes) => (bytes.length === 0 ? bytes : Buffer.alloc(66_000, bytes))) },
);
const anyPairs = fc.array(fc.record({ key: anyBytes, value: anyValue }), { minLength: 1, maxLength: 4 });

it.each(Object.entries(MODELS))('%s prints any keys and values as their text would be printed', async (name, model) => {
  const [format = '', hexFlag] = name.split(' ');
  await fc.assert(
    fc.property(anyPairs, fc.boolean(), async (kvs, isTTY) => {
      const written: Uint8Array[] = [];
      const stdout = new ProcessOutput({ isTTY, write: (bytes, onWritten) => written.push(bytes) && onWritten() });
      const printer = await createPrinter(format, hexFlag !== undefined, { stdout } as unknown as Host);
      printer.show('get', { response: rpc.RangeResponse.create({ kvs }) });
      await stdout.flushed();
      const expected = toBytes(isTTY ? forTerminal(model(kvs)) : model(kvs));
      expect(Buffer.concat(written).toString('latin1')).toBe(Buffer.from(expected).toString('latin1'));
    }),
  );
});
