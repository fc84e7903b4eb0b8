import { findEtcd, type ServerProcess } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { PairKeeper } from '../../src/difftest/pair.js';

it.skipIf(findEtcd() === undefined)('leaves no server behind that was being started at the end', async () => {
  let started: ServerProcess | undefined;
  const keeper = new PairKeeper({
    against: 'etcd',
    wrap: async (server) => {
      started = server as ServerProcess;
      return server;
    },
  });
  const taken = keeper.take(false);
  await keeper.close();
  await taken;
  expect(started!.pid).toBeUndefined();
  await expect(keeper.take(false)).rejects.toThrow('has ended');
});
