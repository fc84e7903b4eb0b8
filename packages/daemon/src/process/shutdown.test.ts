import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

it('completes a stop that waits only for a timer which does not keep the process alive', () => {
  const program = `
    import { shutDownOnSignal } from '${new URL('shutdown.ts', import.meta.url).href}';
    const signals = { onStop: (listener) => listener('SIGTERM'), endBy: (signal) => console.log(signal) };
    const logger = { named: () => ({ info() {} }), close: async () => {} };
    shutDownOnSignal(signals, logger, () => new Promise((resolve) => setTimeout(resolve, 200).unref()));
  `;
  const { stdout } = spawnSync(process.execPath, [
    '--import=tsx',
    '--conditions=@kontiki/source',
    '--input-type=module',
    '--eval',
    program,
  ]);
  expect(String(stdout)).toBe('SIGTERM\n');
});
