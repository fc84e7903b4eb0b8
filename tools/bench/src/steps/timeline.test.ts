import { describe, expect, it } from 'vitest';
import { stepsText } from './text.js';
import { type Event, STEPS, timelineOf } from './timeline.js';

/** A leader on ports 1 and 2, followers on 3 and 4, 5 and 6; 90 and above are the other ends of connections. */
const leader = {
  clientPort: 1,
  peerPort: 2,
  events: [
    [50, 'read', 1, 90],
    [1100, 'read', 1, 90],
    [1200, 'write', 2, 91],
    [1300, 'sync', 0, 0],
    [2000, 'read', 92, 5],
    [2400, 'synced', 0, 0],
    [2500, 'write', 1, 90],
    [2600, 'read', 93, 3],
  ] satisfies Event[],
};
const slow = {
  clientPort: 3,
  peerPort: 4,
  events: [
    [1300, 'read', 94, 2],
    [1400, 'sync', 0, 0],
    [2500, 'synced', 0, 0],
    [2550, 'write', 4, 95],
  ] satisfies Event[],
};
const quick = {
  clientPort: 5,
  peerPort: 5,
  events: [
    [1350, 'read', 96, 2],
    [1450, 'sync', 0, 0],
    [1850, 'synced', 0, 0],
    [1900, 'write', 5, 97],
  ] satisfies Event[],
};

describe('the steps of a put', () => {
  const timeline = timelineOf({ sentUs: 1000, answeredUs: 2700 }, leader, [slow, quick]);

  it('follow the member that acknowledges first', () => {
    expect(timeline).toEqual([0.1, 0.2, 0.3, 0.35, 0.45, 0.85, 0.9, 1, 1.4, 1.5, 1.7]);
  });

  it('are left out if one of them is missing', () => {
    expect(timelineOf({ sentUs: 1000, answeredUs: 2450 }, leader, [slow, quick])).toBeUndefined();
    expect(timelineOf({ sentUs: 1000, answeredUs: 2700 }, leader, [slow])).toBeUndefined();
  });

  it('are drawn in proportion to the whole', () => {
    const lines = stepsText([timeline!]).split('\n');
    expect(lines).toHaveLength(STEPS.length + 1);
    expect(lines.at(-1)).toMatch(/^the client reads the response +1\.70 +1\.70 {2}·{40}$/);
  });
});
