import { expect, it, vi } from 'vitest';

it('warns once about a password in place of its hash, without showing it', async () => {
  // Another file may have shown the warning already.
  vi.resetModules();
  const { AuthState } = await import('../src/index.js');
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const state = new AuthState();
  state.addUser('ann', { passwordHash: '$2b$10$abc' });
  state.changePassword('ann', '0f'.repeat(32));
  expect(warn).not.toHaveBeenCalled();
  for (const password of ['correct horse', 'other horse']) state.changePassword('ann', password);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.not.stringContaining('horse'), {
    code: 'KONTIKI_PLAIN_PASSWORD',
  });
});
