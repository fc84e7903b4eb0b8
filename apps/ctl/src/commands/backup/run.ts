import { isUrl, openEncryptor, openStorage, scratchOf } from '../../backup/locations/open.js';
import { compress } from '../../backup/storage/compression.js';
import { type MetricsTargets, openMetrics } from '../../backup/write/metrics.js';
import { runOnCluster } from '../../backup/write/run-on-cluster.js';
import type { Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { badArguments } from '../../process/exit.js';
import { interruption } from '../../process/interruption.js';
import { Log } from '../../process/log.js';
import { StatusLine } from '../../process/status-line.js';
import { Session } from '../../session/session.js';
import { prepare } from '../with-session.js';
import { withReasons } from './exit-with.js';
import { runOptionsOf } from './flag-values.js';

/** Longer than any timer of a backup. */
const DAY_MS = 24 * 60 * 60_000;

export const run: Run = withReasons(async (invocation) => {
  const { flags, host } = invocation;
  const { location, once, fullEveryMs, intervalMs, keep } = runOptionsOf(flags);
  const encryptor = await openEncryptor(flags);
  const storage = await openStorage(flags, location);
  const { settings } = await prepare(invocation);
  const status = new StatusLine(host);
  const logger = new Log(status);
  using metrics = await openMetrics(metricsTargetsOf(flags), logger);
  // While it runs, a backup logs itself what fails.
  let isOpen = false;
  const opening = new Log({ write: (text) => isOpen || host.stderr.write(text), isTerminal: host.stderr.isTerminal });
  await using session = await Session.open(settings, opening);
  isOpen = true;
  const { signal, stop } = interruption(host);
  // Timers of the clock do not keep the process alive, and there may be no connection.
  const staysAlive = async (): Promise<never> => {
    for (;;) await host.sleep(DAY_MS);
  };
  void staysAlive();
  try {
    await runOnCluster(session, {
      storage,
      // Nothing that is not encrypted is written to the place of an encrypted backup.
      scratch: scratchOf(flags, isUrl(location) || encryptor !== undefined ? [] : [location]),
      encryptor,
      compress: flags.isOn('compress') ? compress : undefined,
      keep,
      changesRecipients: flags.isOn('change-recipients'),
      logger,
      fullEveryMs,
      intervalMs,
      once,
      signal,
      onProgress: (text) => status.show(text),
      metrics,
    });
  } finally {
    status.close();
    stop();
  }
});

/** @throws Exit */
function metricsTargetsOf(flags: Flags): MetricsTargets {
  const [address, path] = [flags.text('listen-metrics'), flags.text('metrics-file')];
  const [, host, port] = /^\[?(.*?)\]?:(\d{1,5})$/.exec(address) ?? [];
  if (address !== '' && (host === undefined || host.includes('/') || Number(port) > 65_535)) {
    throw badArguments(`--listen-metrics must be an address such as 127.0.0.1:2382 or :2382, not ${address}`);
  }
  return { address: host === undefined ? undefined : { host, port: Number(port) }, path };
}
