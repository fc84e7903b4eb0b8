import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { raisedRevision } from './bump-revision.js';

const revision = fc.integer({ min: 1, max: 1e13 });

it('a revision is raised, and keeps to 14 digits, whatever the clock shows', () =>
  fc.assert(
    fc.property(revision, fc.integer({ min: 0, max: Date.UTC(2200, 0) }), (current, nowMs) => {
      expect(raisedRevision(current, nowMs)).toBeGreaterThan(current);
      expect(raisedRevision(current, nowMs)).toBeLessThan(1e14);
    }),
  ));

it('a second recovery from the same data passes all that was written after the first', () =>
  fc.assert(
    fc.property(fc.nat(), fc.nat(), fc.integer({ min: 1 }), (current, sinceMs, laterMs) => {
      const firstMs = Date.UTC(2027, 1) + sinceMs;
      const written = raisedRevision(current, firstMs) + 99 * laterMs;
      expect(raisedRevision(current, firstMs + laterMs)).toBeGreaterThan(written);
    }),
  ));
