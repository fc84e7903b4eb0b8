import { expect, it } from 'vitest';
import { ResendingStream } from './resending-stream.js';

const CROSSED = { unsent: true, message: 'the server is closing the connection' };
const [REQUEST, RESPONSE] = [Uint8Array.of(1), Uint8Array.of(2)];

/** Each receive takes the next result; the last one repeats. `sent` has what each attempt was given. */
function streamWith(...results: object[]) {
  const sent: unknown[][] = [];
  const stream = new ResendingStream(() => {
    const own: unknown[] = [];
    sent.push(own);
    return {
      send: (message) => own.push(message) > 0,
      end: () => void own.push('end'),
      cancel() {},
      async drained() {},
      async receive() {
        const result = results.length > 1 ? results.shift() : results[0];
        if (result instanceof Uint8Array) return [result];
        throw result;
      },
    };
  });
  stream.send(REQUEST);
  return { stream, sent };
}

it('repeats the requests and the end of a stream that crossed a GOAWAY', async () => {
  const { stream, sent } = streamWith(CROSSED, RESPONSE);
  stream.end();
  expect(await stream.receive()).toEqual([RESPONSE]);
  expect(sent[1]).toEqual([REQUEST, 'end']);
});

it('does not repeat a stream that may have been processed, has a response, or was cancelled', async () => {
  const processed = streamWith({ ...CROSSED, unsent: false });
  const answered = streamWith(RESPONSE, CROSSED);
  await answered.stream.receive();
  const cancelled = streamWith(CROSSED);
  cancelled.stream.cancel();
  for (const { stream, sent } of [processed, answered, cancelled]) {
    await expect(stream.receive()).rejects.toMatchObject({ message: CROSSED.message });
    expect(sent).toHaveLength(1);
  }
});

it('gives up if every connection is closing', async () => {
  await expect(streamWith(CROSSED).stream.receive()).rejects.toBe(CROSSED);
});
