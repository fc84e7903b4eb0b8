/*
 * Entry point of the proxies, `kontikid gateway` and `kontikid grpc-proxy`: loaded only by these commands.
 */

import { defaultLogFormat, openLogger, type ServerLogger } from '@kontiki/daemon/log';
import { SystemdNotifier, shutDownOnSignal } from '@kontiki/daemon/process';
import { type ProcessSignals, systemResolver } from '@kontiki/std/node';
import { type ProxyFlags, parseArguments, usageOf, type ValuesOf } from './arguments.js';
import { GATEWAY_PURPOSE, gatewayFlags } from './gateway-flags.js';
import { startGateway } from './gateway-program.js';
import { startGrpcProxy } from './grpc-proxy.js';
import { GRPC_PROXY_PURPOSE, grpcProxyFlags } from './grpc-proxy-flags.js';

const EXIT_FAILED = 1;
const EXIT_USAGE = 2;

/** Runs until a signal arrives. @param argv  the name of the proxy, `start`, and flags */
export async function proxyCommand(argv: readonly string[], signals: ProcessSignals): Promise<void> {
  if (argv[0] === 'gateway') return run('gateway', GATEWAY_PURPOSE, gatewayFlags, startGateway, argv.slice(1), signals);
  return run('grpc-proxy', GRPC_PROXY_PURPOSE, grpcProxyFlags, startGrpcProxy, argv.slice(1), signals);
}

async function run<Flags extends ProxyFlags>(
  name: string,
  purpose: string,
  flags: Flags,
  start: (values: ValuesOf<Flags>, logger: ServerLogger, given: ReadonlySet<string>) => Promise<() => Promise<void>>,
  argv: readonly string[],
  signals: ProcessSignals,
): Promise<void> {
  const command = `kontikid ${name} start`;
  const parsed = parseArguments(flags, argv[0] === 'help' ? ['--help'] : argv, 'start');
  if (parsed.kind === 'help') return void process.stdout.write(usageOf(command, purpose, flags));
  if (parsed.kind === 'problem') {
    process.stderr.write(`${command}: ${parsed.message}\n`);
    process.exitCode = EXIT_USAGE;
    return;
  }
  const isDebug = 'debug' in parsed.values && parsed.values['debug'] === true;
  const logger = openLogger({
    level: isDebug ? 'debug' : 'info',
    format: defaultLogFormat(process),
    outputs: [{ kind: 'stderr' }],
    rotation: undefined,
  });
  systemResolver.logTo(logger.named('dns'));
  const systemd = new SystemdNotifier(process.env, logger.named('systemd'));
  try {
    const stop = await start(parsed.values, logger, parsed.given);
    shutDownOnSignal(signals, logger, () => {
      systemd.stopping();
      return stop();
    });
    // As in etcd, a proxy is ready when it listens, whatever the state of the cluster.
    systemd.started({ ready: Promise.resolve(), hasLeader: () => true });
  } catch (error) {
    process.stderr.write(`${command}: ${(error as Error).message}\n`);
    process.exit(EXIT_FAILED);
  }
}
