import { expect, it, onTestFinished, vi } from 'vitest';
import { warnOnce } from './warn-once.js';

it('shows every new message, and a frequent one only once', () => {
  const emit = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => emit.mockRestore());
  for (let n = 0; n < 5_000; n++) {
    warnOnce('TEST', `message ${n}`);
    warnOnce('TEST', 'frequent');
  }
  expect(emit.mock.calls.length).toBe(5_001);
});
