import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Client, ok, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const program = join(import.meta.dirname, '../../bin/kontikictl.js');
const MIB = 2 ** 20;
const SNAPSHOT_MIB = 48;
/** Makes a program print the most memory that its buffers have taken, including those that are garbage. */
const METER = `let peak = 0;
setInterval(() => { peak = Math.max(peak, process.memoryUsage().external); }, 1).unref();
process.on('exit', () => console.log('peak', peak));`;

// With `docker exec` and `kubectl exec`, the command shares the memory limit of a member.
it('snapshot save holds only a small part of the snapshot in memory', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  const client = new Client(server.endpoint);
  onTestFinished(async () => {
    client.close();
    await server.dispose();
  });
  for (let i = 0; i < SNAPSHOT_MIB; i++) {
    await ok(client.kv.put({ key: Buffer.from(`key${i}`), value: Buffer.alloc(MIB, i) }));
  }
  const { stdout } = await promisify(execFile)(process.execPath, [
    `--import=data:text/javascript,${encodeURIComponent(METER)}`,
    ...[program, `--endpoints=${server.endpoint}`, 'snapshot', 'save', join(server.directory, 'saved.db')],
  ]);
  const saved = readFileSync(join(server.directory, 'saved.db'));
  expect(createHash('sha256').update(saved.subarray(0, -32)).digest()).toEqual(saved.subarray(-32));
  expect(Number(/^peak (\d+)$/m.exec(stdout)![1]) / MIB).toBeLessThan(SNAPSHOT_MIB / 2);
});
