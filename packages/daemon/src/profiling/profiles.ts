/*
 * Entry point of profiling: loaded only by a server with `--enable-pprof`, or that logs at the level debug.
 */

import { Session } from 'node:inspector/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import {
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  onlyGet,
  type Routes,
  TEXT,
  textResponse,
} from '../http/response.js';
import { shownCommandLine } from '../process/shown-command-line.js';
import { fromCpuProfile, fromHeapProfile } from './from-v8.js';
import { encodePprof, type Profile } from './pprof.js';

export interface Profiles {
  /** Below `/debug/pprof/`. */
  readonly routes: Routes;
  close(): void;
}

const DEFAULT_SECONDS = 30;
const MAX_SECONDS = 300;

const INDEX = `/debug/pprof/

Profiles of this server, for "go tool pprof URL". With ?format=devtools they are files for the DevTools of Chrome.

profile   CPU time; ?seconds=${DEFAULT_SECONDS}
heap      memory in use that was allocated since the start, by function
cmdline   the command line, separated by NUL

Go's other profiles do not exist in Node.js.
`;

/** Starts to sample allocations. Nothing listens: the inspector is used from inside the process. */
export async function openProfiles(): Promise<Profiles> {
  const session = new Session();
  session.connect();
  await session.post('HeapProfiler.startSampling');
  let isBusy = false;

  const cpu = async ({ query, signal }: HttpRequest): Promise<HttpResponse> => {
    const seconds = Number(query.get('seconds') ?? DEFAULT_SECONDS);
    if (!(seconds > 0 && seconds <= MAX_SECONDS)) {
      return textResponse(400, `seconds must be above 0 and at most ${MAX_SECONDS}`);
    }
    if (isBusy) return textResponse(500, 'Could not enable CPU profiling: cpu profiling already in use');
    isBusy = true;
    try {
      await session.post('Profiler.enable');
      await session.post('Profiler.start');
      // A client that disconnects ends the measurement.
      await wait(seconds * 1000, undefined, { signal, ref: false }).catch(() => {});
      const { profile } = await session.post('Profiler.stop');
      return isForDevTools(query) ? devTools('cpuprofile', profile) : pprof('profile', fromCpuProfile(profile));
    } finally {
      isBusy = false;
    }
  };
  const heap = async ({ query }: HttpRequest): Promise<HttpResponse> => {
    const { profile } = await session.post('HeapProfiler.getSamplingProfile');
    return isForDevTools(query) ? devTools('heapprofile', profile) : pprof('heap', fromHeapProfile(profile));
  };
  const text = (body: string): HttpResponse => ({ status: 200, headers: { 'Content-Type': TEXT }, body });
  const handlers: Readonly<Record<string, HttpHandler>> = {
    '': ({ path }) => (path === '/debug/pprof/' ? text(INDEX) : textResponse(404, 'Unknown profile')),
    profile: cpu,
    heap,
    cmdline: () => text(shownCommandLine(process.argv).join('\0')),
  };
  return {
    routes: new Map(Object.entries(handlers).map(([name, handler]) => [`/debug/pprof/${name}`, localOnly(handler)])),
    close: () => session.disconnect(),
  };
}

/** Rejects other machines and web pages: a profile costs time, and shows what the server does. */
function localOnly(handler: HttpHandler): HttpHandler {
  return onlyGet((request) => {
    const isLocal = request.peer === '' || /^(127\.|\[?(::1|::ffff:127\.)|localhost:)/.test(request.peer);
    if (isLocal && request.headers.origin === undefined) return handler(request);
    return textResponse(403, 'profiles are served only to programs on the same machine');
  });
}

function isForDevTools(query: URLSearchParams): boolean {
  return query.get('format') === 'devtools';
}

function devTools(extension: string, profile: object): HttpResponse {
  return file(`kontikid.${extension}`, 'application/json', JSON.stringify(profile));
}

function pprof(name: string, profile: Profile): HttpResponse {
  return file(name, 'application/octet-stream', gzipSync(encodePprof(profile)));
}

function file(name: string, type: string, body: string | Uint8Array): HttpResponse {
  return {
    status: 200,
    headers: { 'Content-Type': type, 'Content-Disposition': `attachment; filename="${name}"` },
    body,
  };
}
