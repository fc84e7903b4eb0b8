import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { findEtcdctl } from '@kontiki-tools/harness';

export interface EtcdctlOptions {
  /**
   * Runs etcdctl at the lowest CPU priority, so that the measurement shows the effect of its request on the server, not
   * its own CPU use.
   */
  readonly aside?: boolean;
}

/** Runs etcdctl, which is the same client for all servers; its output is discarded. */
export async function runEtcdctl(
  endpoint: string,
  args: readonly string[],
  { aside = false }: EtcdctlOptions = {},
): Promise<void> {
  const [program, ...before] = [...(aside ? ['nice', '-n', '19'] : []), findEtcdctl()!];
  const child = spawn(program!, [...before, `--endpoints=${endpoint}`, '--command-timeout=600s', ...args], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (part) => (stderr += part));
  const [code] = (await once(child, 'close')) as [number | null];
  if (code !== 0) throw new Error(`etcdctl ${args.slice(0, 2).join(' ')} ended with ${code}:\n${stderr.slice(-2_000)}`);
}
