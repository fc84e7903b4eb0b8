import { connect, type IncomingHttpHeaders } from 'node:http2';
import { grpcFrame } from '../grpc-frame.js';

export interface SlowCall {
  readonly path: string;
  readonly message: Uint8Array;
  /** Whether the request stays open, like that of a watch. */
  readonly isStream: boolean;
  /** What has arrived, at most a window of 64 KiB, is read at this interval. Without it nothing is read. */
  readonly readEveryMs?: number;
  /** Then the call is cancelled. */
  readonly maxMs: number;
  /** Cancels it earlier. */
  readonly signal: AbortSignal;
}

/** Makes a call on a connection of its own, and reads slowly. @returns its status; undefined if it ended without one */
export function callSlowly(
  url: string,
  { path, message, isStream, readEveryMs, maxMs, signal }: SlowCall,
): Promise<number | undefined> {
  // A server may end the connection of such a client.
  const session = connect(url).on('error', () => {});
  const stream = session.request({
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    te: 'trailers',
  });
  stream.on('error', () => {}).write(grpcFrame(message));
  if (!isStream) stream.end();
  const reading = readEveryMs === undefined ? undefined : setInterval(() => stream.read(), readEveryMs);
  return new Promise((resolve) => {
    const end = (status?: number): void => {
      clearInterval(reading);
      clearTimeout(timer);
      signal.removeEventListener('abort', cancel);
      session.destroy();
      resolve(status);
    };
    const cancel = (): void => end();
    const timer = setTimeout(cancel, maxMs);
    const onHeaders = ({ 'grpc-status': status }: IncomingHttpHeaders): void => {
      if (status !== undefined) end(Number(status));
    };
    stream.on('response', onHeaders).on('trailers', onHeaders).on('close', cancel);
    signal.addEventListener('abort', cancel);
  });
}
