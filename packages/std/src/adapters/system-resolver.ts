// Not imported by name: `dns.setServers` and instrumentation replace the functions of the module.
import dns from 'node:dns';
import { HostResolver } from '../concurrency/host-resolver.js';
import { systemClock } from './system-clock.js';

/** libuv runs `getaddrinfo` on half of its threads, rounded up. */
function maxLookups(): number {
  // Deno has no such pool, and needs a permission to read a variable.
  const size = 'Deno' in globalThis ? undefined : process.env['UV_THREADPOOL_SIZE'];
  const threads = Number.parseInt(size ?? '4', 10);
  return threads > 0 ? Math.ceil(threads / 2) : 1;
}

/** The resolver of this process. It uses `getaddrinfo`, and with it `/etc/hosts` and the search domains. */
export const systemResolver: HostResolver = new HostResolver({
  lookup: (host, query) =>
    new Promise((resolve, reject) => {
      dns.lookup(host, { ...query, all: true }, (error, found) => (error ? reject(error) : resolve(found)));
    }),
  reverse: (address) => dns.promises.reverse(address),
  maxLookups: maxLookups(),
  clock: systemClock,
});
