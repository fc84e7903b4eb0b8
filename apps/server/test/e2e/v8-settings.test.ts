import { setTimeout as delay } from 'node:timers/promises';
import { ServerProcess } from '@kontiki-tools/harness';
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

it('a member turns off no compiler and forces no collection', async () => {
  const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(OBSERVER)}` };
  const server = await ServerProcess.start({ kind: 'kontiki', env });
  onTestFinished(() => server.dispose());
  const observed = (): string[] => [...server.log(1 << 20).matchAll(/^observed (.*)$/gm)].map(([, what]) => what!);
  await expect.poll(observed, { timeout: 30_000 }).not.toEqual([]);
  await delay(1500);
  const harmless =
    /^--(heap-growing-percent|external-memory-accounted-in-global-limit|semi-space-growth-factor|no-optimize-for-size)$/;
  expect(observed().filter((what) => !harmless.test(what))).toEqual([]);
});
