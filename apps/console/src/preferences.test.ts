import { afterEach, expect, it, vi } from 'vitest';
import { preference } from './preferences.js';

afterEach(() => vi.unstubAllGlobals());

it('keeps what was chosen, and writes nothing before', () => {
  const kept = new Map<string, string>();
  const getItem = (name: string): string | null => kept.get(name) ?? null;
  vi.stubGlobal('localStorage', { getItem, setItem: (name: string, value: string) => kept.set(name, value) });
  preference('layout', 'tree', 'list').value = 'list';
  const separator = preference<string>('separator', '/');
  expect([...kept]).toEqual([['kontiki.layout', 'list']]);
  separator.value = ':';
  expect(preference('layout', 'tree', 'list').value).toBe('list');
  expect(preference<string>('separator', '/').value).toBe(':');
  expect(preference('layout', 'tree', 'table').value).toBe('tree');
});

it('has its default where the browser keeps nothing', () => {
  expect(preference('layout', 'tree', 'list').value).toBe('tree');
});
