/*
 * HTTP requests between members, as objects on a connection each.
 */
import { findRoute, type HttpResponse, type Routes } from '@kontiki/daemon/http';
import { Deferred, fromLatin1 } from '@kontiki/std';
import { type PeerHttpPort, type PeerHttpRequest, PeerRequestError } from 'kontiki/internal';
import type { Process } from '../world/host.js';
import { Socket } from '../world/socket.js';

export interface RequestHello {
  readonly purpose: 'request';
  readonly request: PeerHttpRequest;
}

/** Members of the simulation have one URL. */
export function peerHttpOf(process: Process): PeerHttpPort {
  return {
    async call([url = ''], request) {
      const { path, timeoutMs, signal } = request;
      const result = new Deferred<HttpResponse>();
      const fail = (code: PeerRequestError['code'], reason: string): void =>
        result.reject(new PeerRequestError(code, `${url}${path}: ${reason}`));
      const abort = (): void => fail('REMOTE_ABORTED', 'cancelled');
      const hello: RequestHello = { purpose: 'request', request };
      const socket = Socket.connect<HttpResponse>(process, url, { hello, dialMs: timeoutMs + 1 });
      const timer = process.clock.after(timeoutMs, () => fail('REMOTE_TIMEOUT', 'no response in time'));
      socket.onMessage = (response) => result.resolve(response);
      socket.onClose = (reason) => fail('REMOTE_UNREACHABLE', `connection ${reason}`);
      if (process.host.unreachableUrls.has(url)) fail('REMOTE_UNREACHABLE', 'no route');
      if (signal?.aborted === true) abort();
      signal?.addEventListener('abort', abort);
      try {
        const { status, headers, body } = await result.promise;
        const clusterId = Object.entries(headers).find(([name]) => /^x-etcd-cluster-id$/i.test(name))?.[1];
        return { status, clusterId, body: typeof body === 'string' ? fromLatin1(body) : body, url };
      } finally {
        socket.close();
        timer.cancel();
        signal?.removeEventListener('abort', abort);
      }
    },
    close() {},
  };
}

/** @param routes  `undefined` until the member runs */
export async function answerRequest(socket: Socket, routes: Routes | undefined): Promise<void> {
  const { method, path, headers, body = new Uint8Array(0) } = (socket.hello as RequestHello).request;
  const gone = new AbortController();
  socket.onClose = () => gone.abort();
  const route = routes === undefined ? { status: 503, headers: {}, body: '' } : findRoute(routes, method, path);
  const lowerCase = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
  const about = { method, headers: lowerCase, body, signal: gone.signal, peer: '', identity: undefined };
  try {
    socket.send('handler' in route ? await route.handler({ ...route, ...about }) : route);
  } catch (error) {
    socket.send({ status: 500, headers: {}, body: String(error) });
  }
  socket.close();
}
