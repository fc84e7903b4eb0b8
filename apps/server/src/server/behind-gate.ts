/*
 * What clients see on the network while the gate is closed. The services check the gate themselves.
 */
import { type HttpHandler, type Routes, textResponse } from '@kontiki/daemon/http';
import type { ConnectionHandler, ConnectionInfo } from '@kontiki/daemon/net';
import type { ClientGate } from '../availability/client-gate.js';

type Socket = Parameters<ConnectionHandler>[0];

/**
 * Delays the HTTP/2 handshake until the gate opens. gRPC clients send calls only to endpoints that have completed it,
 * whereas an error would fail every write that their balancer sends here. The listener limits the number and the age of
 * such connections.
 *
 * While others serve in this member's place, connections are closed instead, so that clients that try one endpoint
 * after the other move on at once.
 */
export function connectionsBehindGate(gate: ClientGate, serve: ConnectionHandler): ConnectionHandler {
  const waiting = new Map<Socket, ConnectionInfo>();
  const served = new Map<Socket, ConnectionInfo>();
  const admits = ({ isOperator }: ConnectionInfo): boolean => (isOperator ? gate.isOpen : gate.state === 'serving');
  const admitOrClose: ConnectionHandler = (socket, connection) => {
    if (!admits(connection)) socket.destroy();
    if (socket.destroyed) return;
    served.set(socket, connection);
    serve(socket, connection);
  };
  gate.onChange(() => {
    for (const [socket, connection] of served) if (!admits(connection)) socket.destroy();
    if (!gate.isOpen) return;
    for (const [socket, connection] of waiting) admitOrClose(socket, connection);
    waiting.clear();
  });
  function forget(this: Socket): void {
    waiting.delete(this);
    served.delete(this);
  }
  return (socket, connection) => {
    if (socket.destroyed) return;
    socket.on('close', forget);
    if (gate.isOpen) admitOrClose(socket, connection);
    else waiting.set(socket, connection);
  };
}

/** The same routes, which respond with 503 while the gate is closed. */
export function routesBehindGate(gate: ClientGate, routes: Routes): Routes {
  return new Map(
    [...routes].map(([path, handler]) => {
      const gated: HttpHandler = (request) => (gate.isOpen ? handler(request) : textResponse(503, gate.refusal!));
      return [path, Object.assign(gated, handler)];
    }),
  );
}
