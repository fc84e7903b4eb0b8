import { expect, it, vi } from 'vitest';
import { Gateway } from './gateway.js';
import { KeyStore } from './key-store.js';

it.each(['no leader', 'leader changed'])('reads the keys that the member has, and says so: %s', async (reason) => {
  let hasLeader = true;
  const keys = new KeyStore(
    new Gateway(async (_, { headers, body } = {}) => {
      const { serializable } = JSON.parse(String(body)) as { readonly serializable?: boolean };
      const failsAtOnce = new Headers(headers).get('grpc-metadata-hasleader') === 'true';
      if (hasLeader || (serializable === true && !failsAtOnce)) return new Response(Uint8Array.of(32, 5));
      return Response.json({ code: 14, message: `etcdserver: ${reason}` }, { status: 503 });
    }),
  );
  expect([(await keys.count('', '\0')).count, keys.isOutdated.value]).toEqual([5, false]);
  hasLeader = false;
  expect([(await keys.count('', '\0')).count, keys.isOutdated.value]).toEqual([5, true]);
  hasLeader = true;
  await keys.count('', '\0');
  expect(keys.isOutdated.value).toBe(false);
});

it('reads the keys that the member has if none are confirmed for two seconds', async () => {
  vi.useFakeTimers();
  try {
    const keys = new KeyStore(
      new Gateway((_, { body } = {}) => {
        const { serializable } = JSON.parse(String(body)) as { readonly serializable?: boolean };
        return serializable === true ? Promise.resolve(new Response(Uint8Array.of(32, 5))) : new Promise(() => {});
      }),
    );
    const counted = keys.count('', '\0');
    await vi.advanceTimersByTimeAsync(2000);
    expect([(await counted).count, keys.isOutdated.value]).toEqual([5, true]);
    const next = keys.count('', '\0');
    await vi.advanceTimersByTimeAsync(200);
    expect((await next).count).toBe(5);
  } finally {
    vi.useRealTimers();
  }
});

it('does not take a slow connection for a missing leader', async () => {
  vi.useFakeTimers();
  try {
    const keys = new KeyStore(
      new Gateway(async () => {
        await new Promise((resolve) => setTimeout(resolve, 3000));
        return new Response(Uint8Array.of(32, 5));
      }),
    );
    const counted = keys.count('', '\0');
    await vi.advanceTimersByTimeAsync(3000);
    expect([(await counted).count, keys.isOutdated.value]).toEqual([5, false]);
  } finally {
    vi.useRealTimers();
  }
});

it('lists keys and folders, whatever bytes they have', async () => {
  const requests: URLSearchParams[] = [];
  const keys = new KeyStore(
    new Gateway(async (url) => {
      requests.push(new URL(String(url), 'http://member/console/').searchParams);
      return Response.json({
        entries: [{ folder: btoa('\xff/') }, { key: btoa('\xff\xff') }],
        searched: 9,
        next: btoa('\xff\xff~'),
      });
    }),
  );
  expect(await keys.list({ prefix: '\xff', separator: '/', revision: 7 })).toEqual({
    entries: [{ folder: '\xff/' }, { key: '\xff\xff' }],
    searched: 9,
    next: '\xff\xff~',
  });
  expect(Object.fromEntries(requests[0]!)).toMatchObject({ prefix: btoa('\xff'), separator: btoa('/'), revision: '7' });
});

it('yields no part of a revision if the watch ends between its fragments', async () => {
  const events = (...revisions: number[]) => revisions.map((revision) => ({ kv: { mod_revision: `${revision}` } }));
  const responses = [events(2, 3), events(3, 4)].map((events) => ({ result: { events, fragment: true } }));
  const body = responses.map((each) => `${JSON.stringify(each)}\n`).join('');
  const keys = new KeyStore(new Gateway(async () => new Response(body)));
  const seen: number[][] = [];
  const follow = async () => {
    for await (const batch of keys.watch('a', 'b', 2, new AbortController().signal))
      seen.push(batch.map(({ kv }) => kv.modRevision));
  };
  await expect(follow()).rejects.toThrow('ended the watch');
  expect(seen).toEqual([[2], [3, 3]]);
});
