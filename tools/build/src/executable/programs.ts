import { ctlConstants, serverConstants } from '../constants.mjs';

/** A program that becomes an executable. Paths start at the root of the repository. */
export interface Program {
  readonly name: string;
  /** The names of etcd's programs that it replaces. */
  readonly aliases: readonly string[];
  readonly entry: string;
  readonly constants: () => Record<string, string>;
  /**
   * For a program that is started for each command: the arguments of a typical one, which changes nothing. The build
   * runs it, so that the code cache has its functions. Such a program also loads Node's modules only at their first use.
   */
  readonly typicalCommand?: readonly string[];
}

export const PROGRAMS: readonly Program[] = [
  { name: 'kontikid', aliases: ['etcd'], entry: 'apps/server/src/main.ts', constants: serverConstants },
  {
    name: 'kontikictl',
    aliases: ['etcdctl', 'etcdutl'],
    entry: 'apps/ctl/src/main.ts',
    constants: ctlConstants,
    // The socket does not exist, so the command reaches no server.
    typicalCommand: ['get', 'key', '--endpoints=unix://missing.sock', '--command-timeout=200ms'],
  },
];
