import { expect, it } from 'vitest';
import { peerUrls, requestTarget, UrlPicker } from './dial.js';

it('selects the next URL once, even if several callers report the same failure', () => {
  const picker = new UrlPicker(peerUrls(['http://a:1', 'http://b:2', 'http://c:3']));
  const first = picker.pick()!;
  picker.failed(first);
  picker.failed(first);
  expect(picker.pick()!.text).toBe('http://b:2');
  picker.failed(picker.pick()!);
  picker.failed(picker.pick()!);
  expect(picker.pick()).toBe(first);
  picker.update([]);
  expect(picker.pick()).toBeUndefined();
});

it.each([
  ['http://host:1', { secure: false, host: 'host', port: 1 }],
  ['https://[::1]:2', { secure: true, host: '::1', port: 2 }],
  ['unix:///run/peer.sock', { secure: false, host: 'localhost', socketPath: '/run/peer.sock' }],
  ['unixs:///run/peer.sock', { secure: true, host: 'localhost', socketPath: '/run/peer.sock' }],
])('dials %s', (url, target) => {
  expect(requestTarget(peerUrls([url])[0]!, '/raft')).toEqual({ ...target, path: '/raft' });
});
