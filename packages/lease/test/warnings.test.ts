import { ManualClock } from '@kontiki/std/testing';
import { expect, it, vi } from 'vitest';

it('warns once if leases exist and the lessor was neither promoted nor demoted', async () => {
  // Another file may have shown the warning already.
  vi.resetModules();
  const { LeaseTable, Lessor } = await import('../src/index.js');
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const options = { table: new LeaseTable(), clock: new ManualClock(), onExpired: async () => {} };
  options.table.grant(1n, 10, 0);
  new Lessor(options).demote();
  await options.clock.advance(10_000);
  expect(warn).not.toHaveBeenCalled();
  new Lessor(options);
  await options.clock.advance(10_000);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('promote(0)'), { code: 'KONTIKI_NOT_PROMOTED' });
});
