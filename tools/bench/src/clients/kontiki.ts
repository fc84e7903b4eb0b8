import type { Client, ClientOptions } from '@kontiki/client';
import type { MeasuredClient } from './client.js';

/** @param createClient  of the entry point with the transport */
export function kontikiClient(url: string, createClient: (options: ClientOptions) => Client): MeasuredClient {
  const client = createClient({ endpoints: url, timeout: '1m' });
  return {
    put: (key, value) => client.put(key, value),
    get: (key) => client.get(key),
    async watch(prefix, revision, events) {
      let left = events;
      for await (const _ of client.watch({ prefix }, { from: revision })) if (--left === 0) break;
    },
    close: () => client.close(),
  };
}
