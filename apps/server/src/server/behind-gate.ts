/*
 * What clients see on the network while the gate is closed. The services check the gate themselves.
 */
import { type HttpHandler, type Routes, textResponse } from '@kontiki/daemon/http';
import type { ConnectionHandler } from '@kontiki/daemon/net';
import type { ClientGate } from '../membership/client-gate.js';

/**
 * Delays the HTTP/2 handshake until the gate opens. gRPC clients send calls only to endpoints that have completed it,
 * whereas an error would fail every write that their balancer sends here. The listener limits the number and the age of
 * such connections.
 */
export function connectionsBehindGate(gate: ClientGate, serve: ConnectionHandler): ConnectionHandler {
  const waiting = new Set<Parameters<ConnectionHandler>>();
  /** Those that were served before the member had caught up. */
  const provisional = new Set<Parameters<ConnectionHandler>[0]>();
  const admit: ConnectionHandler = (socket, connection) => {
    if (!gate.isFinal) provisional.add(socket.once('close', () => provisional.delete(socket)));
    serve(socket, connection);
  };
  const admitWaiting = (): void => {
    for (const [socket, connection] of waiting) if (!socket.destroyed) admit(socket, connection);
    waiting.clear();
  };
  void gate.opened.then(admitWaiting);
  gate.onClose(() => {
    for (const socket of provisional) socket.destroy();
    void gate.opened.then(admitWaiting);
  });
  return (socket, connection) => {
    if (gate.isOpen) return admit(socket, connection);
    const accepted: Parameters<ConnectionHandler> = [socket, connection];
    waiting.add(accepted);
    socket.once('close', () => waiting.delete(accepted));
  };
}

/** The same routes, which respond with 503 while the gate is closed. */
export function routesBehindGate(gate: ClientGate, routes: Routes): Routes {
  return new Map(
    [...routes].map(([path, handler]) => {
      const gated: HttpHandler = (request) =>
        gate.refusal === undefined ? handler(request) : textResponse(503, gate.refusal);
      return [path, Object.assign(gated, handler)];
    }),
  );
}
