import { expect, it, onTestFinished } from 'vitest';
import { Client, ServerProcess } from '../../../../tools/harness/src/index.js';

it('optimizes the code of a member that started without compilers, once it has work', async () => {
  const trace = encodeURIComponent(`process.getBuiltinModule('v8').setFlagsFromString('--trace-opt')`);
  const server = await ServerProcess.start({
    kind: 'kontiki',
    env: { NODE_OPTIONS: `--import=data:text/javascript,${trace}` },
  });
  const client = new Client(server.endpoint);
  onTestFinished(async () => {
    client.close();
    await server.dispose();
  });
  const isOptimized = () => /completed (compiling|optimizing).*crc32c.*TURBOFAN/.test(server.log(1 << 24));
  const put = { key: Buffer.from('key'), value: Buffer.alloc(20_000) };
  for (let round = 0; round < 500 && !isOptimized(); round++) {
    await Promise.all(Array.from({ length: 20 }, () => client.kv.put(put)));
  }
  expect(isOptimized()).toBe(true);
});
