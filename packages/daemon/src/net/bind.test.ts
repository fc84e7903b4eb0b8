import { EventEmitter } from 'node:events';
import { createServer, type ListenOptions, type Server } from 'node:net';
import { expect, it } from 'vitest';
import { type EndpointUrl, parseUrls } from '../flags/urls.js';
import { bindTo, bindUnix } from './bind.js';

function urlsOf(text: string): readonly EndpointUrl[] {
  const parsed = parseUrls(text);
  if ('problem' in parsed) throw new Error(parsed.problem);
  return parsed.value;
}

/**
 * The host that the first of the URLs is bound to. The server is a stand-in, because tests listen on loopback only.
 * @param ipv6Error  code of the error for IPv6 addresses
 */
async function boundHost(text: string, ipv6Error?: string): Promise<string | undefined> {
  let bound: string | undefined;
  const server = Object.assign(new EventEmitter(), {
    listen({ host, ipv6Only }: ListenOptions, done: () => void) {
      if (ipv6Error !== undefined && host!.includes(':')) {
        server.emit('error', Object.assign(new Error(ipv6Error), { code: ipv6Error }));
        return;
      }
      bound = ipv6Only === true ? `only ${host}` : host;
      done();
    },
  });
  const urls = urlsOf(text);
  await bindTo(server as unknown as Server, urls[0]!, { beside: urls });
  return bound;
}

it.each([
  ['http://0.0.0.0:2379', undefined, '::'],
  ['http://[::]:2379', undefined, '::'],
  ['http://0.0.0.0:2379', 'EAFNOSUPPORT', '0.0.0.0'],
  ['http://[::]:2379', 'EADDRNOTAVAIL', '0.0.0.0'],
  ['http://0.0.0.0:2379,http://[::1]:2379', undefined, '0.0.0.0'],
  ['http://0.0.0.0:2379,http://[::1]:2380', undefined, '::'],
  ['http://localhost:2379', undefined, '127.0.0.1'],
  ['http://10.0.0.1:2379', undefined, '10.0.0.1'],
])('of %s, where IPv6 fails with %s, the first listens on %s', async (urls, ipv6Error, host) => {
  expect(await boundHost(urls, ipv6Error)).toBe(host);
});

it('a wildcard whose port is in use for IPv6 does not silently serve IPv4 only', async () => {
  await expect(boundHost('http://0.0.0.0:2379', 'EADDRINUSE')).rejects.toThrow(
    'cannot listen on http://0.0.0.0:2379: address already in use',
  );
});

it('a unix socket is rejected on Windows, where its path would have another meaning', async () => {
  await expect(bindUnix(createServer(), 'server.sock', 'win32')).rejects.toThrow('no unix sockets on Windows');
});
