import type { PeerCertificate, TLSSocket } from 'node:tls';

/**
 * Makes a new client socket fail with an explanation if it has a certificate, and the server closes it after the handshake
 * without any response. That is how a server on Node refuses a certificate, because it cannot send a TLS alert. The
 * error's code is `ECONNRESET` or `EPIPE`: a server that stops at that moment looks the same.
 */
export function explainTlsRefusal(socket: TLSSocket): TLSSocket {
  let own: Validity | undefined;
  // A socket that was reset no longer tells its certificate.
  socket.once('secureConnect', () => {
    own = certificateAfterHandshake(socket);
  });
  socket.prependOnceListener('end', () => {
    if (socket.bytesRead > 0 || socket.writableEnded) return;
    // With TLS 1.2, the server decides before it confirms the handshake.
    own ??= certificateAfterHandshake(socket);
    if (own === undefined) return;
    socket.destroy();
    // `destroy(error)` would emit it only after the other listeners have reported "socket hang up".
    socket.emit('error', Object.assign(new Error(explanationOf(own)), { code: 'ECONNRESET' }));
  });
  socket.prependOnceListener('error', (error: NodeJS.ErrnoException) => {
    const isReset = error.code === 'ECONNRESET' || error.code === 'EPIPE';
    if (isReset && own !== undefined && socket.bytesRead === 0) error.message = explanationOf(own);
  });
  return socket;
}

interface Validity {
  readonly from: string;
  readonly until: string;
}

/** @returns `undefined` if the client has no certificate, or has not finished its part of the handshake */
function certificateAfterHandshake(socket: TLSSocket): Validity | undefined {
  try {
    if (socket.getFinished() === undefined) return undefined;
    const { valid_from: from, valid_to: until } = (socket.getCertificate() ?? {}) as Partial<PeerCertificate>;
    return from === undefined || until === undefined ? undefined : { from, until };
  } catch {
    // Other runtimes may lack these methods. Their errors stay as they are.
    return undefined;
  }
}

function explanationOf({ from, until }: Validity): string {
  const symptom = 'the server closed the connection right after the TLS handshake';
  if (Date.parse(until) < Date.now()) return `${symptom}, and the client certificate expired on ${until}: renew it`;
  if (Date.parse(from) > Date.now())
    return `${symptom}, and the client certificate is not valid before ${from}: check the clocks, or have it reissued`;
  return `${symptom}: unless it is stopping, it refuses the client certificate, and logs the reason as "rejected connection"`;
}
