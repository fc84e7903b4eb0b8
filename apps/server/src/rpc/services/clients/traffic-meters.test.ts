import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Meter, TrafficMeters } from './traffic-meters.js';

it('forgets traffic after two periods, also after all connections had closed', () => {
  const clock = new ManualClock();
  const meters = new TrafficMeters(clock);
  const recent = () => [...meters.recent()].map(([, traffic]) => traffic);
  for (let round = 0; round < 2; round++) {
    const socket = { bytesRead: 70, bytesWritten: 900 };
    const meter = new Meter({} as never, socket);
    meters.add(meter);
    meter.requests += 5;
    expect(recent()).toEqual([{ requests: 5, receivedBytes: 70, sentBytes: 900, windowMs: 10_000 }]);
    clock.advanceSync(19_000);
    meter.requests++;
    socket.bytesRead += 3;
    expect(recent()).toEqual([{ requests: 6, receivedBytes: 73, sentBytes: 900, windowMs: 19_000 }]);
    clock.advanceSync(2000);
    expect(recent()).toEqual([{ requests: 1, receivedBytes: 3, sentBytes: 0, windowMs: 11_000 }]);
    meters.delete(meter);
    expect(recent()).toEqual([]);
  }
});
