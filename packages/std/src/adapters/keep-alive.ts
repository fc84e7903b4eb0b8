import { Socket } from 'node:net';

/**
 * Just under a minute, which is shorter than the idle limits of common firewalls and NAT. Probing more often would lose
 * more connections in a short outage, because older versions of Node give up ten seconds after the first probe.
 */
const IDLE_MS = 55_000;
/** As in Go. Versions of Node without these arguments ignore them, and send ten probes, one each second. */
const PROBE_INTERVAL_MS = 15_000;
const PROBES = 9;
/** Leaves time for a timer that is late. */
const BEFORE_FIRST_PROBE_MS = IDLE_MS - 5000;

type SetKeepAlive = (enable: boolean, idleMs: number, intervalMs: number, count: number) => unknown;

/**
 * Turns on TCP keep-alive, so that firewalls do not forget an idle connection, and a lost machine is noticed. The socket
 * may use TLS, and may still be connecting. A unix socket is left as it is.
 */
export function enableKeepAlive<S extends Socket>(socket: S): S {
  (socket.setKeepAlive as SetKeepAlive)(true, IDLE_MS, PROBE_INTERVAL_MS, PROBES);
  return socket;
}

/**
 * The silence after which a protocol should send something on a socket with {@link enableKeepAlive}, so that an outage
 * does not close it: TCP retransmits data for minutes, and sends no probes meanwhile. It is `Infinity` if this version
 * of Node can space its probes, which then last long enough.
 */
export function maxSilenceMs(): number {
  const acceptsIntervalAndCount = Socket.prototype.setKeepAlive.length >= 4;
  return acceptsIntervalAndCount ? Number.POSITIVE_INFINITY : BEFORE_FIRST_PROBE_MS;
}
