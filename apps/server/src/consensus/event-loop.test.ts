import { beforeEach, expect, it } from 'vitest';
import { EventLoop } from './event-loop.js';

let immediates: (() => void)[];
let called: string[];
let loop: EventLoop;

beforeEach(() => {
  immediates = [];
  called = [];
  loop = new EventLoop((callback) => immediates.push(callback));
});

/** Like Node: what is added meanwhile is called in the next iteration. */
function iterate(): string[] {
  for (const callback of immediates.splice(0)) callback();
  return called.splice(0);
}

const call = (name: string) => () => void called.push(name);

it('runs raft after the requests that had to wait, in the same iteration', () => {
  loop.soon(call('raft, for data that was processed at once'));
  loop.nextIteration(() => {
    called.push('waiting data');
    loop.soon(call('raft, for waiting data'));
  });
  expect(iterate()).toEqual(['raft, for data that was processed at once', 'waiting data', 'raft, for waiting data']);
});

it('calls back once, in the order of the calls, and never at once', () => {
  loop.soon(call('1'));
  loop.soon(() => loop.soon(call('3')));
  loop.soon(call('2'));
  expect(called).toEqual([]);
  expect(iterate()).toEqual(['1', '2']);
  expect(iterate()).toEqual(['3']);
  expect(iterate()).toEqual([]);
  expect(immediates).toEqual([]);
});

it('goes on after an iteration in which raft had nothing to do', () => {
  for (let i = 0; i < 3; i++) {
    loop.nextIteration(call('waiting data'));
    expect(iterate()).toEqual(['waiting data']);
  }
  loop.soon(call('raft'));
  expect(iterate()).toEqual(['raft']);
});
