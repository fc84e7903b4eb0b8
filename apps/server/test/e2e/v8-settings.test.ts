import { Client, ok, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

/** Prints each flag that the program sets, and each command that it gives to the inspector, such as a collection. */
const OBSERVER = `
  const [v8, { Session }] = ['v8', 'inspector'].map((name) => process.getBuiltinModule(name));
  for (const [owner, name] of [[v8, 'setFlagsFromString'], [Session.prototype, 'post']]) {
    const original = owner[name];
    owner[name] = function (...args) {
      console.log('observed ' + String(args[0]).split('=')[0]);
      return original.apply(this, args);
    };
  }
  process.getBuiltinModule('module').syncBuiltinESMExports();
`;

const HEAP_SIZES =
  /^--(heap-growing-percent|(no-)?external-memory-accounted-in-global-limit|semi-space-growth-factor|no-concurrent-array-buffer-sweeping|no-optimize-for-size)$/;

it.each([
  ['turns off no compiler', 4096, ['--retain-maps-for-n-gc', '--memory-reducer-gc-count']],
  ['with a small budget turns off only Maglev', 900, ['--no-maglev', '--retain-maps-for-n-gc']],
])('a member %s and forces no collection', async (_, mebibytes, expected) => {
  const server = await ServerProcess.start({
    kind: 'kontiki',
    flags: [`--memory-budget=${mebibytes}MiB`],
    env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(OBSERVER)}` },
  });
  onTestFinished(() => server.dispose());
  const client = new Client(server.endpoint);
  // Garbage, because a member adjusts its settings after collections.
  for (let i = 0; i < 300; i++) await ok(client.kv.put({ key: Buffer.from('key'), value: Buffer.alloc(100_000) }));
  client.close();
  await server.stop();
  const observed = [...server.log(1 << 20).matchAll(/^observed (.*)$/gm)].map(([, what]) => what!);
  expect(server.log(1 << 20)).not.toContain('unrecognized flag');
  expect(observed).toContain('--heap-growing-percent');
  expect(observed.filter((what) => !HEAP_SIZES.test(what))).toEqual(expected);
});
