/** The connection ended before the server had accepted it. */
export class NotOpenedError extends Error {}

/** The code with which the server closes a WebSocket at the end of its response. */
const NORMAL_CLOSURE = 1000;

const POLL_MS = 100;

/** Called regularly. Returns a further request to send, if any. */
export type Poll = () => object | undefined;

/**
 * Sends a request on a WebSocket that is being opened, and yields the messages until it is closed or the signal aborts.
 * @throws NotOpenedError; Error if the connection is lost
 */
export async function* socketLines(
  socket: WebSocket,
  request: string,
  signal: AbortSignal,
  poll?: Poll,
): AsyncGenerator<string, void> {
  let lines: string[] = [];
  let isOpened = false;
  let code: number | undefined;
  let wake = (): void => {};
  const onAbort = (): void => wake();
  socket.onopen = () => {
    isOpened = true;
    socket.send(request);
  };
  socket.onmessage = ({ data }) => {
    lines.push(data as string);
    wake();
  };
  socket.onclose = (event) => {
    code = event.code;
    wake();
  };
  signal.addEventListener('abort', onAbort);
  const polling =
    poll &&
    setInterval(() => {
      const further = socket.readyState === socket.OPEN && poll();
      if (further) socket.send(JSON.stringify(further));
    }, POLL_MS);
  try {
    while (!signal.aborted && (lines.length > 0 || code === undefined)) {
      if (lines.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      const received = lines;
      lines = [];
      if (!signal.aborted) yield* received;
    }
    if (signal.aborted || code === NORMAL_CLOSURE) return;
    throw isOpened ? new Error('the connection was lost') : new NotOpenedError();
  } finally {
    clearInterval(polling);
    signal.removeEventListener('abort', onAbort);
    // Browsers report an error if one is closed while it connects.
    if (isOpened) socket.close();
    else socket.onopen = () => socket.close();
  }
}
