import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HOLDING_COSTS, Holdings } from './holdings.js';

const MAX_LEASES = 4;
const step = fc.record({
  kind: fc.constantFrom('lease', 'watcher', 'stream'),
  adds: fc.boolean(),
  isEnabled: fc.constantFrom(true, true, true, false),
  id: fc.constantFrom(0, 1, 2, 3, 62, 5000),
  user: fc.constantFrom('a', 'b', '', undefined),
  keyBytes: fc.nat(2000),
});

it('agrees with a list of everything that is held', async () => {
  const property = fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
    const holdings = new Holdings(MAX_LEASES);
    const releases = new Map<number, (() => void) | undefined>();
    let model: { kind: string; id: number; user: string; bytes: number }[] = [];
    const count = (items: typeof model, kind: string): number => items.filter((each) => each.kind === kind).length;
    const sum = (items: typeof model): number => items.reduce((all, { bytes }) => all + bytes, 0);
    for (const { kind, adds, isEnabled, id, user, keyBytes } of steps) {
      holdings.isEnabled = isEnabled;
      if (kind === 'stream') {
        releases.get(id)?.();
        releases.set(id, adds ? holdings.addStream(user) : undefined);
      } else if (kind === 'lease' && adds) holdings.addLease(BigInt(id - 2), user);
      else if (kind === 'lease') holdings.removeLease(BigInt(id - 2));
      else if (adds) holdings.addWatcher(id, user, keyBytes);
      else holdings.removeWatcher(id);

      const isAttributed = adds && isEnabled && user;
      if (!adds || isAttributed || kind === 'stream')
        model = model.filter((each) => each.kind !== kind || each.id !== id);
      if (isAttributed && (kind !== 'lease' || count(model, kind) < MAX_LEASES))
        model.push({ kind, id, user, bytes: HOLDING_COSTS[kind] + (kind === 'watcher' ? keyBytes : 0) });

      const expected = [...new Set(model.map((each) => each.user))].sort().map((name) => {
        const own = model.filter((each) => each.user === name);
        return { user: name, leases: count(own, 'lease'), watchers: count(own, 'watcher'), memoryBytes: sum(own) };
      });
      expect([...holdings.all()].sort((a, b) => (a.user < b.user ? -1 : 1))).toEqual(expected);
      expect(holdings.localBytes).toBe(sum(model.filter((each) => each.kind !== 'lease')));
    }
  });
  await fc.assert(property);
});
