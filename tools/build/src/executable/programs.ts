import { ctlConstants, serverConstants } from '../constants.mjs';

/** A program that becomes an executable. Paths start at the root of the repository. */
export interface Program {
  readonly name: string;
  /** The names of etcd's programs that it replaces. */
  readonly aliases: readonly string[];
  readonly entry: string;
  readonly constants: () => Record<string, string>;
}

export const PROGRAMS: readonly Program[] = [
  { name: 'kontikid', aliases: ['etcd'], entry: 'apps/server/src/main.ts', constants: serverConstants },
  { name: 'kontikictl', aliases: ['etcdctl', 'etcdutl'], entry: 'apps/ctl/src/main.ts', constants: ctlConstants },
];
