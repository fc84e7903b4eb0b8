import { expect, it } from 'vitest';
import { endpointOf, serverNameOf, socketAddressOf } from './endpoint.js';

it.each([
  ['http://10.0.0.1:2379', false, 'http://10.0.0.1:2379', '10.0.0.1:2379'],
  ['https://etcd.example/', false, 'https://etcd.example:2379', 'etcd.example:2379'],
  ['localhost:4001', false, 'http://localhost:4001', 'localhost:4001'],
  ['HTTPS://a:1', false, 'https://a:1', 'a:1'],
  ['localhost', true, 'https://localhost:2379', 'localhost:2379'],
  ['http://[::1]:2379', false, 'http://[::1]:2379', '[::1]:2379'],
  ['unix:/run/etcd.sock', false, 'unix:/run/etcd.sock', 'unix:/run/etcd.sock'],
])('%s is an endpoint', (text, hasTls, url, address) => {
  expect(endpointOf(text, hasTls)).toEqual({ url, address, isTls: url.startsWith('https') });
});

it.each([
  ['unix://m1:2379', 'm1:2379', false, 'localhost'],
  ['unix://run/a.sock', 'run/a.sock', false, 'localhost'],
  ['unix:///run/a.sock', '/run/a.sock', false, 'localhost'],
  ['unixs:a.sock', 'a.sock', true, 'localhost'],
  ['unixs://m1:2379', 'm1:2379', true, 'm1'],
  ['unixs:///run/127.0.0.1:2379', '/run/127.0.0.1:2379', true, '127.0.0.1'],
])('%s is a socket', (text, path, isTls, name) => {
  const endpoint = endpointOf(text, false);
  expect([socketAddressOf(endpoint), endpoint.isTls, serverNameOf(endpoint)]).toEqual([{ path }, isTls, name]);
});

it.each(['', 'unix:', 'unixs://', 'ftp://a:1', 'http://a:b', 'http://a:1/path', 'a b', 'http://user@host:1'])(
  '%j is none',
  (text) => {
    expect(() => endpointOf(text, false)).toThrow('an endpoint is like');
  },
);

it('TLS options cannot remain unused', () => {
  expect(() => endpointOf('http://a:1', true)).toThrow('not encrypted');
});
