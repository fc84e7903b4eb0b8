import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { integerArgument } from '@kontiki-tools/harness';
import { Command, InvalidArgumentError, Option } from 'commander';
import { positive } from '../command-line.js';
import { imageNodeVersion } from '../image-node.js';
import { PROXY_KINDS, type ProxyKind } from '../site.js';

export interface SweepArguments {
  readonly runs: number;
  readonly warmUps: number;
  readonly scale: number;
  readonly only?: readonly string[];
  readonly members: number;
  readonly tls: boolean;
  readonly logins: boolean;
  readonly via?: ProxyKind;
  readonly grpcEngine?: 'grpc-js';
  readonly memoryBudget?: string;
  /** The path of etcd; false if it does not run. */
  readonly etcd?: string | false;
  /** The `main.js` of another build of Kontiki. */
  readonly baseline?: string;
  /** The NODE_OPTIONS of Kontiki. */
  readonly node?: string;
  /** Of this build, and not of the baseline. */
  readonly featureGates?: string;
  readonly nodeVersion: string;
}

/** @param args those after `sweep`. Exits with a message if they are invalid or ask for help */
export function parseSweepArguments(args: readonly string[]): SweepArguments {
  return new Command('bench sweep')
    .description("Times everyday workloads through etcd's Go client, on Kontiki and its opponents alternately.")
    .option('--runs <n>', 'runs on each server', integerArgument(1), 3)
    .option('--warm-ups <n>', 'passes on the same processes before the one that counts', integerArgument(0), 1)
    .option('--scale <factor>', 'multiplies the numbers of keys and requests; 1 is 200 MB', positive, 1)
    .option('--only <rows>', 'these workloads, after those that write their data', (text) => text.split(','))
    .option('--members <n>', 'members of each cluster', integerArgument(1, 7), 1)
    .option('--tls', 'clients and peers use TLS', false)
    .option('--logins', 'authentication is enabled, and clients log in as a user who is not root', false)
    .addOption(new Option('--via <proxy>', "clients use each server's own proxy").choices(PROXY_KINDS).conflicts('tls'))
    .addOption(new Option('--grpc-engine <name>', 'for Kontiki, instead of the built-in one').choices(['grpc-js']))
    .option('--memory-budget <size>', 'the budget of each member of Kontiki, such as 256MiB')
    .option('--etcd <path>', 'the path of etcd')
    .option('--no-etcd', 'do not run etcd')
    .option('--baseline <path>', 'also run another built checkout of Kontiki, or its main.js', builtServer)
    .option('--feature-gates <gates>', 'for this build, such as FollowerCommit=true')
    .option('--node <options>', 'NODE_OPTIONS for Kontiki')
    .option('--node-version <version>', 'the Node of Kontiki: a version from npm, or a path', imageNodeVersion())
    .parse(args, { from: 'user' })
    .opts<SweepArguments>();
}

export function builtServer(path: string): string {
  const isCheckout = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  const main = isCheckout ? resolve(path, 'apps', 'server', 'dist', 'main.js') : resolve(path);
  if (!existsSync(main)) throw new InvalidArgumentError(`${main} does not exist: run npm run build in that checkout`);
  return main;
}
