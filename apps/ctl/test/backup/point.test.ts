import { describe, expect, it } from 'vitest';
import { isRelativePoint, parseAge, parsePoint } from '../../src/backup/read/point.js';

const MINUTE_MS = 60_000;

describe('parsePoint', () => {
  const timeOf = (text: string): number | undefined => {
    const point = parsePoint(text, 1e12);
    return point?.kind === 'time' ? point.timeMs : undefined;
  };

  it('reads revisions, times and durations', () => {
    expect(parsePoint('latest', 0)).toEqual({ kind: 'latest' });
    expect(parsePoint('123', 0)).toEqual({ kind: 'revision', revision: 123 });
    expect(timeOf('2026-12-20T17:30:00Z')).toBe(Date.UTC(2026, 11, 20, 17, 30));
    expect(timeOf('2026-12-20T17:30:00.5+02:00')).toBe(Date.UTC(2026, 11, 20, 15, 30, 0, 500));
    expect(timeOf('2026-12-20 17:30')).toBe(new Date(2026, 11, 20, 17, 30).getTime());
    expect(timeOf('2026-12-20')).toBe(new Date(2026, 11, 20).getTime());
    expect(timeOf('10m')).toBe(1e12 - 10 * MINUTE_MS);
    expect(timeOf('1d2h')).toBe(1e12 - 26 * 60 * MINUTE_MS);
    expect(parseAge('7d')).toBe(7 * 24 * 60 * MINUTE_MS);
  });

  it.each(['', 'yesterday', '-5', '-5m', '2026-13-40', '5x', '2026-02-30', '9007199254740993', '999999999999d'])(
    'refuses "%s"',
    (text) => expect(parsePoint(text, 0)).toBeUndefined(),
  );
});

it('a point is relative if its text names another one later', () => {
  const relative = ['latest', '10m', '1d2h', '123', '2026-12-20', '2026-12-20T17:30:00Z'].filter(isRelativePoint);
  expect(relative).toEqual(['latest', '10m', '1d2h']);
});
