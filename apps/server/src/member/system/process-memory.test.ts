import { expect, it, onTestFinished, vi } from 'vitest';
import { processMemory } from './process-memory.js';

it.each([
  ['linux', true],
  ['win32', true],
  ['darwin', false],
] as const)("on %s, the machine's free memory limits the hot cache: %s", (platform, isKnown) => {
  const spy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  onTestFinished(() => spy.mockRestore());
  expect(processMemory.machineUse?.() !== undefined).toBe(isKnown);
});
