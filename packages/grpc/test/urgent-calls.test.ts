import { beforeEach, describe, expect, it } from 'vitest';
import { FrameType, PREFACE } from '../src/frames/frame.js';
import type { Method } from '../src/method.js';
import { call, data, frame, headers, message, Peer, request, settings } from './raw.js';
import { stream, unary } from './support.js';

const CHECK = '/t.T/Check';
const RENEW = '/t.T/Renew';
const PUT = '/t.T/Put';
const urgent = (method: Method): Method => ({ ...method, isUrgent: true });

const renewal = data(1, message('renewal'), 0);
let peer: Peer;

beforeEach(() => {
  peer = new Peer({
    [CHECK]: urgent(unary((each) => each.respond())),
    [RENEW]: urgent(stream(() => {})),
    [PUT]: unary((each) => each.respond()),
  });
});

describe('data that need not wait for its turn', () => {
  it('is that of a client that has made only urgent calls', () => {
    expect(peer.connection.isUrgent(call(1, CHECK))).toBe(false);
    peer.send(call(1, CHECK));
    expect(peer.connection.isUrgent(call(3, CHECK))).toBe(true);
    peer.send(call(3, PUT));
    expect(peer.connection.isUrgent(call(5, CHECK))).toBe(false);
  });

  it('has only messages of open urgent calls', () => {
    peer.send(headers(1, request(RENEW)), call(3, PUT));
    expect(peer.connection.isUrgent(Buffer.concat([renewal, renewal]))).toBe(true);
    expect(peer.connection.isUrgent(Buffer.concat([renewal, call(5, PUT)]))).toBe(false);
    expect(peer.connection.isUrgent(data(3, message('x')))).toBe(false);
    expect(peer.connection.isUrgent(renewal.subarray(0, 5))).toBe(false);
    // The chunk before has begun a frame.
    peer.send(headers(5, request(PUT)).subarray(0, 20));
    expect(peer.connection.isUrgent(renewal)).toBe(false);
  });

  it('is not that of a client without calls', () => {
    const fresh = new Peer({}, {}, false);
    expect(fresh.connection.isUrgent(Buffer.concat([Buffer.from(PREFACE), settings()]))).toBe(false);
    expect(peer.connection.isUrgent(frame(FrameType.Ping, 0, 0, Buffer.alloc(8)))).toBe(false);
  });
});
