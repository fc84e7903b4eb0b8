import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { ProcessSignals } from './process-signals.js';

function open({ platform = 'linux' as NodeJS.Platform, pid = 7, terminals = [] as readonly number[] } = {}) {
  const events: unknown[] = [];
  const target = Object.assign(new EventEmitter(), {
    platform,
    pid,
    kill: (_: number, signal: NodeJS.Signals) => send(signal),
    exit: (code: number) => void events.push(code),
  });
  const send = (signal: NodeJS.Signals): void => {
    if (!target.emit(signal, signal) && pid !== 1) events.push(`ended by ${signal}`);
  };
  const clock = { nowMs: 0 };
  const signals = new ProcessSignals({ target, isTerminal: (fd) => terminals.includes(fd), nowMs: () => clock.nowMs });
  signals.setDefaults();
  return { signals, events, send, clock, onStop: (may?: () => boolean) => signals.onStop((s) => events.push(s), may) };
}

it.each([
  ['linux', [], []],
  ['linux', [0], ['SIGHUP']],
  ['linux', [2], ['SIGHUP']],
  ['darwin', [0], []],
  ['darwin', [1], ['SIGHUP']],
  ['win32', [], ['SIGHUP']],
] as const)('on %s with terminals at %j, a hangup asks to stop: %j', (platform, terminals, expected) => {
  const { events, send, onStop } = open({ platform, terminals });
  onStop();
  send('SIGHUP');
  expect(events).toEqual(expected);
});

it('takes a signal that is repeated at once for the same request, and a later one for an order to end', () => {
  const { events, send, onStop, clock } = open();
  const stopListening = onStop();
  send('SIGINT');
  stopListening();
  clock.nowMs = 999;
  send('SIGINT');
  send('SIGTERM');
  expect(events).toEqual(['SIGINT']);
  clock.nowMs = 1000;
  send('SIGTERM');
  expect(events).toEqual(['SIGINT', 'ended by SIGTERM']);
});

it('does not end at once while the program says that it must not', () => {
  const { events, send, onStop, clock } = open();
  onStop(() => false);
  send('SIGTERM');
  clock.nowMs = 5000;
  send('SIGTERM');
  expect(events).toEqual(['SIGTERM']);
});

it.each([
  [{}, 'ended by SIGTERM', 'ended by SIGINT'],
  [{ pid: 1 }, 143, 0],
] as const)('a process %j ends without a listener, and after an orderly stop', (options, unheard, stopped) => {
  const { signals, events, send, onStop } = open(options);
  onStop()();
  send('SIGTERM');
  onStop();
  send('SIGINT');
  signals.endBy('SIGINT');
  expect(events).toEqual([unheard, 'SIGINT', stopped]);
});

it('on Windows, Ctrl+Break stops a process without an error', () => {
  const { signals, events, send, onStop } = open({ platform: 'win32' });
  onStop();
  send('SIGBREAK');
  signals.endBy('SIGBREAK');
  expect(events).toEqual(['SIGBREAK', 0]);
});
