import { gunzipSync } from 'node:zlib';
import { KONTIKI_VERSION } from '@kontiki/cluster';
import { type HttpHandler, NOT_FOUND, onlyGet, type Routes } from '@kontiki/daemon/http';
import { withoutCertificateLogins } from '../gateway/certificate-logins.js';
import type { ActivityRecorder } from './activity.js';
import type { ConsoleFiles } from './files.js';
import { type ConsoleKeysPorts, consoleKeysHandler } from './keys.js';
import { type CallLogs, callLogRoutes } from './logs.js';
import { type ConsoleMembersPorts, consoleMembersHandler } from './members.js';
import { jsonResponse } from './response.js';

/** What the page has to know before its first call. */
interface ConsoleSettings {
  /** The name of this member. */
  readonly member: string;
  /** Hexadecimal. It is no secret: the response of `AuthStatus`, which needs no login, has it too. */
  readonly clusterId: string;
  /** Whether the page hides everything that changes something. Permissions are not affected. */
  readonly isReadOnly: boolean;
  /** How to call `kontikictl` from the directory in which the server was started. */
  readonly kontikictl: string;
}

const TYPES: Readonly<Record<string, string>> = {
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  css: 'text/css; charset=utf-8',
  svg: 'image/svg+xml',
  txt: 'text/plain; charset=utf-8',
};

/** The page may load and call only this server, and no other page may frame it. */
const SECURITY_HEADERS = {
  'Content-Security-Policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Referrer-Policy': 'no-referrer',
  'X-Content-Type-Options': 'nosniff',
};

export interface ConsoleOptions {
  readonly files: ConsoleFiles;
  readonly settings: ConsoleSettings;
  readonly activity: Pick<ActivityRecorder, 'routes'>;
  readonly logs: CallLogs;
  readonly members: ConsoleMembersPorts;
  readonly keys: ConsoleKeysPorts;
}

/** The web console below `/console/`. */
export function consoleRoutes({ files, settings, activity, logs, members, keys }: ConsoleOptions): Routes {
  const withLogin = new Map([['/console/keys.json', consoleKeysHandler(keys)], ...callLogRoutes(logs)]);
  return new Map([
    ['/console/', onlyGet(filesHandler(files))],
    ['/console/settings.json', onlyGet(settingsHandler(settings, logs.authorizer))],
    ['/console/members.json', consoleMembersHandler(members)],
    ...activity.routes,
    ...withoutCertificateLogins(withLogin, () => !logs.authorizer.isOpen),
  ]);
}

function filesHandler(files: ConsoleFiles): HttpHandler {
  return ({ path, headers }) => {
    const name = path.slice('/console/'.length) || 'index.html';
    const compressed = files.get(name);
    if (compressed === undefined) return NOT_FOUND;
    const acceptsGzip = /\bgzip\b/.test(String(headers['accept-encoding'] ?? ''));
    return {
      status: 200,
      headers: {
        ...SECURITY_HEADERS,
        'Content-Type': TYPES[name.slice(name.lastIndexOf('.') + 1)] ?? 'application/octet-stream',
        // The names of assets contain a hash of their content.
        'Cache-Control': name.startsWith('assets/') ? 'public, max-age=31536000, immutable' : 'no-cache',
        Vary: 'Accept-Encoding',
        ...(acceptsGzip && { 'Content-Encoding': 'gzip' }),
      },
      body: acceptsGzip ? compressed : gunzipSync(compressed),
    };
  };
}

/** Without a leader some calls only time out, so the page cannot learn from them that a login is needed. */
function settingsHandler(settings: ConsoleSettings, authorizer: CallLogs['authorizer']): HttpHandler {
  return () =>
    jsonResponse(200, JSON.stringify({ version: KONTIKI_VERSION, ...settings, needsLogin: !authorizer.isOpen }));
}
