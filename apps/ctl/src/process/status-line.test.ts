import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { ProcessOutput } from './process-output.js';
import { StatusLine } from './status-line.js';

it('the status is erased before later standard output reaches the terminal', async () => {
  let screen = '';
  const write = (chunk: Buffer, _: unknown, done: () => void) => {
    screen += chunk;
    done();
  };
  const open = () => new ProcessOutput(Object.assign(new Writable({ write }), { isTTY: true }) as never);
  const [stdout, stderr] = [open(), open()];
  const status = new StatusLine({ stderr, now: () => 0 });
  status.show('comparing');
  await stderr.flushed();
  status.close();
  stdout.write('result');
  await stdout.flushed();
  expect(screen.split('\r\x1b[K').at(-1)).toBe('result');
});
