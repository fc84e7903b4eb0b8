import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

/** A load generator in a separate process. It prints a line when it has started, and ends after its standard input. */
export interface BackgroundClient {
  /** Waits until it has ended. @returns what it printed after the first line */
  stop(): Promise<string>;
  /** Ends the process without a result; does nothing after `stop`. */
  close(): void;
}

/** @param source  file in this folder */
export async function startBackgroundClient(
  source: string,
  args: readonly (string | number)[],
): Promise<BackgroundClient> {
  const path = fileURLToPath(new URL(source, import.meta.url));
  // Without threads for the garbage collection of the client, which would take CPUs from the server.
  const child = spawn(process.execPath, [...process.execArgv, '--single-threaded', path, ...args.map(String)], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  let printed = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    printed += text;
  });
  const ended = once(child, 'close');
  const failed = ended.then(() => Promise.reject(new Error(`the client ${source} ended early`)));
  await Promise.race([once(child.stdout, 'data'), failed]);
  failed.catch(() => undefined);
  return {
    close: kill,
    async stop() {
      child.stdin.end();
      const [code] = await ended;
      process.removeListener('exit', kill);
      if (code !== 0) throw new Error(`the client ${source} ended with ${code}`);
      return printed.slice(printed.indexOf('\n') + 1);
    },
  };
}
