import { findEtcdctl } from '@kontiki-tools/harness';
import { timeProgram } from './programs.js';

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
  const flags = [`--endpoints=${endpoint}`, '--command-timeout=600s'];
  await timeProgram([...(aside ? ['nice', '-n', '19'] : []), findEtcdctl()!, ...flags, ...args]);
}
