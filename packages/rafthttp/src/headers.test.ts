import { describe, expect, it } from 'vitest';
import { mismatchOf, parseId, parseRejection, parseSenderInfo, requestHeaders } from './headers.js';

const identity = { memberId: 0xa1n, clusterId: 0xc1n, serverVersion: '3.6.14', minClusterVersion: '3.0.0' };
const good = { 'x-etcd-cluster-id': 'c1', 'x-server-version': '3.5.30', 'x-min-cluster-version': '3.0.0' };

it('identifies this member in every request', () => {
  expect(requestHeaders(identity, ['http://a:1', 'http://b:2'])).toEqual({
    'X-Server-From': 'a1',
    'X-Kontiki-Proposal-Term': '1',
    'X-Kontiki-Raft-Features': 'direct-reads',
    'X-Server-Version': '3.6.14',
    'X-Min-Cluster-Version': '3.0.0',
    'X-Etcd-Cluster-ID': 'c1',
    'X-PeerURLs': 'http://a:1,http://b:2',
  });
});

it.each([
  [{}, undefined],
  [{ 'x-server-version': '3.0.0' }, undefined],
  [{ 'x-server-version': '3.7.0-rc.1', 'x-min-cluster-version': '3.6.99' }, undefined],
  [{ 'x-server-version': '2.3.9' }, 'incompatible version'],
  [{ 'x-server-version': undefined }, 'incompatible version'],
  [{ 'x-server-version': 'new' }, 'incompatible version'],
  [{ 'x-min-cluster-version': '3.7.0' }, 'incompatible version'],
  [{ 'x-min-cluster-version': '3' }, 'incompatible version'],
  [{ 'x-etcd-cluster-id': 'c2' }, 'cluster ID mismatch'],
  [{ 'x-etcd-cluster-id': undefined }, 'cluster ID mismatch'],
])('the result for a request with %o is %s', (headers, mismatch) => {
  expect(mismatchOf({ ...good, ...headers }, identity)).toBe(mismatch);
});

it.each([
  ['a1', 0xa1n],
  ['ffffffffffffffff', 0xffffffffffffffffn],
  ['', undefined],
  ['0', undefined],
  ['1ffffffffffffffff', undefined],
  ['0x1', undefined],
  ['-1', undefined],
])('parses %s as the id %s', (text, id) => {
  expect(parseId(text)).toBe(id);
});

it('parses the id and URLs of the sender', () => {
  expect(parseSenderInfo({ 'x-server-from': 'a2', 'x-peerurls': 'http://a:1,http://b:2' })).toEqual({
    id: 0xa2n,
    urls: ['http://a:1', 'http://b:2'],
  });
  expect(parseSenderInfo({ 'x-server-from': 'a2' })).toBeUndefined();
  expect(parseSenderInfo({ 'x-peerurls': 'http://a:1' })).toBeUndefined();
});

describe('an error response', () => {
  it('reports a removal only if it comes from a member of this cluster', () => {
    expect(parseRejection(410, good, 'removed member\n', identity)).toBe('removed');
    const words = '{"message":"cannot process message from removed member"}';
    expect(parseRejection(403, good, words, identity)).toBe('removed');
    expect(parseRejection(410, {}, 'removed member\n', identity)).toEqual({ reason: 'status 410, removed member' });
    expect(parseRejection(403, { 'x-etcd-cluster-id': 'c2' }, words, identity)).toMatchObject({ reason: /403/ });
  });

  it('never reports a removal otherwise', () => {
    const words = '{"message":"cannot process message to mismatch member"}';
    expect(parseRejection(403, good, words, identity)).toEqual({ reason: `status 403, ${words}` });
    expect(parseRejection(412, { ...good, 'x-etcd-cluster-id': 'c2' }, 'cluster ID mismatch\n', identity)).toEqual({
      reason: 'cluster ID mismatch: the peer is in cluster c2',
    });
    expect(parseRejection(500, good, '', identity)).toEqual({ reason: 'status 500' });
  });
});

it('members with different origins are advised to compare their data, and to replace none', () => {
  const own = mismatchOf(good, { ...identity, admission: { profile: () => ({ id: 1n }), check: () => 'origin' } })!;
  const ofEarlierRelease =
    'the members were restored from different points, or one was not restored; restore all of them';
  expect(own).toMatch(/delete nothing.*kontikictl doctor/);
  expect(own).not.toMatch(/majority|rebuild/);
  for (const body of [own, ofEarlierRelease]) {
    expect(parseRejection(412, good, body, identity)).toEqual({ reason: `status 412, ${own}` });
  }
});
