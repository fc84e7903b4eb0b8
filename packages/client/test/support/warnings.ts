import * as std from '@kontiki/std';
import { onTestFinished, vi } from 'vitest';

/** Collects the warnings of a test, also those that an earlier test of this worker has shown already. */
export function recordWarnings(): string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(std, 'warnOnce').mockImplementation((code, text) => void warnings.push(`${code}: ${text}`));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}
