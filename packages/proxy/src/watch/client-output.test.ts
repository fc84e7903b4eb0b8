import { expect, it } from 'vitest';
import { FakeClient, settled } from '../testing/fake-servers.js';
import { ClientOutput } from './client-output.js';

function stalled(): { readonly client: FakeClient; readonly output: ClientOutput; readonly received: string[] } {
  const received: string[] = [];
  const client = new FakeClient((message) => void received.push(Buffer.from(message).toString()));
  client.stopReading();
  return { client, output: new ClientOutput(client.call), received };
}

it('is full after empty responses too, because each takes memory', () => {
  const { output } = stalled();
  for (let i = 0; i < 100_000 && !output.isFull; i++) output.write(new Uint8Array(0));
  expect(output.isFull).toBe(true);
});

it('gives each client the shared responses in order with its own suffix, also if it stalls again', async () => {
  const outputs = [stalled(), stalled()];
  for (const text of 'abcde') {
    const response = Buffer.from(text);
    for (const [id, { output }] of outputs.entries()) output.write(response, Buffer.from(String(id)));
  }
  for (const { client, output } of outputs) {
    while (output.isBehind) {
      client.resumeReading();
      client.stopReading();
      await settled();
    }
  }
  expect(outputs.map(({ received }) => received.join())).toEqual(['a0,b0,c0,d0,e0', 'a1,b1,c1,d1,e1']);
});

it('passes on its backlog before the call ends', () => {
  const { output, received } = stalled();
  for (const text of 'abc') output.write(Buffer.from(text));
  output.flush();
  expect(received).toEqual(['a', 'b', 'c']);
});
