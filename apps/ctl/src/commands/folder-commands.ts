/*
 * What the definitions of `cluster …` and `cert …` have in common.
 */
import type { Command, Run } from '../command-line/command.js';
import type { Flag } from '../command-line/flag.js';
import { Exit, ExitCode } from '../process/exit.js';

export const DIR: Flag = {
  name: 'dir',
  type: 'string',
  initial: 'cluster',
  usage: 'cluster folder, which cluster init creates; the folder of a loaded env replaces the default',
};
export const SSH_USER: Flag = {
  name: 'ssh-user',
  type: 'string',
  usage: 'user on the machines (default: as in your SSH configuration)',
};
export const SSH: readonly Flag[] = [
  { name: 'ssh', type: 'bool', usage: 'reach the members through SSH (default: if cluster deploy needed that)' },
  SSH_USER,
];
export const VALID_FOR: Flag = {
  name: 'valid-for',
  type: 'string',
  usage: 'lifetime of the certificates (default 365d, or that of the CA: see cluster init)',
};
export const CA_KEY: Flag = {
  name: 'ca-key',
  type: 'string',
  usage: 'private key file of the CA, if it is not in --dir',
};
export const existingCa = (usage: string): readonly Flag[] => [
  { name: 'ca-cert', type: 'string', usage },
  { ...CA_KEY, usage: "private key file for --ca-cert, or for the cluster's CA if the key is not in --dir" },
];

export function accepts(count: number): NonNullable<Command['check']> {
  return (args) => (args.length === count ? undefined : `accepts ${count} arg(s), received ${args.length}`);
}

/** Errors about files, certificates and calls have messages for users. */
export function explained(run: Run): Run {
  return (invocation) =>
    run(invocation).catch((cause: unknown) => {
      throw cause instanceof Exit ? cause : new Exit(ExitCode.Error, (cause as Error).message, { cause });
    });
}
