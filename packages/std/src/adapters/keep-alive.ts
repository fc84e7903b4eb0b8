import { Socket } from 'node:net';

/** Just under a minute, which is shorter than the idle limits of common firewalls and NAT. */
const IDLE_MS = 55_000;
/** As in Go. Bun and Deno ignore these, and may give up ten seconds after the first probe. */
const PROBE_INTERVAL_MS = 15_000;
const PROBES = 9;
/** Leaves time for a timer that is late. */
const BEFORE_FIRST_PROBE_MS = IDLE_MS - 5000;

/**
 * Turns on TCP keep-alive, so that firewalls do not forget an idle connection, and a lost machine is noticed. The socket
 * may use TLS, and may still be connecting. A unix socket is left as it is.
 */
export function enableKeepAlive<S extends Socket>(socket: S): S {
  socket.setKeepAlive(true, IDLE_MS, PROBE_INTERVAL_MS, PROBES);
  return socket;
}

/**
 * The silence after which a protocol should send something on a socket with {@link enableKeepAlive}, so that an outage
 * does not close it: TCP retransmits data for minutes, and sends no probes meanwhile. It is `Infinity` on Node, which
 * spaces its probes so that they last long enough. Clients on Bun and Deno need it.
 */
export function maxSilenceMs(): number {
  const acceptsIntervalAndCount = Socket.prototype.setKeepAlive.length >= 4;
  return acceptsIntervalAndCount ? Number.POSITIVE_INFINITY : BEFORE_FIRST_PROBE_MS;
}
