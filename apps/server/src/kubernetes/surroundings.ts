import type { ServerLogger } from '@kontiki/daemon/log';
import { createDialer } from '@kontiki/rafthttp';
import type { Logger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import type { ServerOptions } from '../config/options.js';
import { readInitialRootPassword } from '../member/system/initial-root.js';
import { PeerHttpClient } from '../peers/peer-http-client.js';
import { openServerTls, type ServerTls } from '../server/server-tls.js';
import { ApiServer } from './api-server.js';
import { Names } from './names.js';
import { OtherPods } from './other-pods.js';
import { Volume } from './volume.js';

/** An obstacle that lasts is logged again after this time. */
const REPEAT_MS = 60_000;

/** What a pod works with, for as long as its process runs. */
export interface Surroundings {
  readonly options: ServerOptions;
  readonly logger: ServerLogger;
  readonly log: Logger;
  readonly tls: ServerTls;
  readonly names: Names;
  readonly api: ApiServer;
  readonly others: OtherPods;
  readonly volume: Volume;
}

/** @throws Error if the options are not those of a pod, or a certificate or the password file cannot be used */
export async function openSurroundings(options: ServerOptions, logger: ServerLogger): Promise<Surroundings> {
  const names = new Names(options);
  // The member reads it again, but by then the pod has recorded a new cluster or was added to one.
  await readInitialRootPassword(options.auth);
  const log = logger.named('kubernetes');
  const tls = await openServerTls(options, logger);
  const http = new PeerHttpClient({ clock: systemClock, dialer: createDialer(tls.peer, options.member.dialFrom) });
  const parts = { api: new ApiServer(names), others: new OtherPods(names, http, log) };
  return { options, logger, log, tls, names, volume: new Volume(options, names), ...parts };
}

/**
 * For a loop that meets an obstacle again and again.
 * @param graceMs  how long an obstacle must last to be logged
 * @returns takes the present obstacle; `undefined` if there is none
 */
export function createObstacleLog(log: Logger, graceMs: number): (text: string | undefined) => void {
  let last: string | undefined;
  let dueMs = 0;
  return (text) => {
    const nowMs = systemClock.monotonic();
    if (text !== last) [last, dueMs] = [text, nowMs + graceMs];
    if (text === undefined || nowMs < dueMs) return;
    log.warn(text);
    dueMs = nowMs + REPEAT_MS;
  };
}
