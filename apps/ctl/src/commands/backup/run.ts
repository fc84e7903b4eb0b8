import type { Logger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { isUrl, openEncryptor, openStorage, scratchOf } from '../../backup/locations/open.js';
import { serveMetrics, writeMetrics } from '../../backup/metrics.js';
import { compress } from '../../backup/storage/compression.js';
import { ClusterSource } from '../../backup/write/cluster-source.js';
import type { BackupHealth } from '../../backup/write/options.js';
import { runBackup } from '../../backup/write/run.js';
import type { Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { interruption } from '../../process/interruption.js';
import { Log } from '../../process/log.js';
import { StatusLine } from '../../process/status-line.js';
import { fetchMetrics } from '../../session/metrics.js';
import { Session } from '../../session/session.js';
import { prepare } from '../with-session.js';
import { withReasons } from './exit-with.js';
import { keepOf } from './flag-values.js';

/** Longer than any timer of a backup. */
const DAY_MS = 24 * 60 * 60_000;
/** Requests to object storage cost money. */
const INTERVAL_MS = { directory: 1_000, s3: 10_000 };

export const run: Run = withReasons(async (invocation) => {
  const { flags, host } = invocation;
  const location = flags.text('to');
  const once = flags.isOn('once');
  const fullEveryMs = flags.number('full-every');
  if (fullEveryMs <= 0) throw badArguments('--full-every must be more than 0');
  const intervalMs = flags.isSet('interval')
    ? flags.number('interval')
    : INTERVAL_MS[isUrl(location) ? 's3' : 'directory'];
  if (intervalMs <= 0) throw badArguments('--interval must be more than 0');
  const unused = ['interval', 'listen-metrics'].find((name) => once && flags.isSet(name));
  if (unused !== undefined) throw badArguments(`--${unused} does not go with --once`);
  const keep = keepOf(flags);
  const encryptor = await openEncryptor(flags);
  const storage = await openStorage(flags, location);
  const { settings } = await prepare(invocation);
  const status = new StatusLine(host);
  const logger = new Log(status);
  using metrics = await openMetrics(flags, logger);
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
    await runBackup({
      storage,
      // Nothing that is not encrypted is written to the place of an encrypted backup.
      scratch: scratchOf(flags, isUrl(location) || encryptor !== undefined ? [] : [location]),
      source: new ClusterSource({
        client: session.client,
        call: (...call) => session.call(...call),
        metrics: (endpoint, timeoutMs) => fetchMetrics(endpoint, session.settings.tls, timeoutMs),
      }),
      encryptor,
      compress: flags.isOn('compress') ? compress : undefined,
      keep,
      changesRecipients: flags.isOn('change-recipients'),
      clock: systemClock,
      logger,
      fullEveryMs,
      intervalMs,
      once,
      attempts: settings.endpoints.length,
      signal,
      onProgress: (text) => status.show(text),
      onHealth: metrics.update,
    });
  } catch (error) {
    metrics.fail();
    throw (error as Error).name === 'Error'
      ? new Exit(ExitCode.Error, (error as Error).message, { cause: error })
      : error;
  } finally {
    status.close();
    stop();
  }
});

interface Metrics extends Disposable {
  update(health: BackupHealth): void;
  /** The run ends with an error. */
  fail(): void;
}

/** @throws Exit; Error if the address cannot be used */
async function openMetrics(flags: Flags, logger: Logger): Promise<Metrics> {
  let health: BackupHealth = { newest: undefined, fullTimeMs: undefined, failures: 0 };
  const [address, path] = [flags.text('listen-metrics'), flags.text('metrics-file')];
  const [, host, port] = /^\[?(.*?)\]?:(\d{1,5})$/.exec(address) ?? [];
  if (address !== '' && (host === undefined || host.includes('/') || Number(port) > 65_535)) {
    throw badArguments(`--listen-metrics must be an address such as 127.0.0.1:2382 or :2382, not ${address}`);
  }
  const server = host === undefined ? undefined : await serveMetrics(host, Number(port), () => health);
  const update = (latest: BackupHealth): void => {
    health = latest;
    try {
      if (path !== '') writeMetrics(path, health);
    } catch (error) {
      // The backup matters more, and the alert on its age tells.
      logger.warn('the metrics cannot be written', { error: (error as Error).message });
    }
  };
  return {
    update,
    fail() {
      // The file may be that of a service, if this run has reported nothing.
      if (health.newest !== undefined && health.failures === 0) update({ ...health, failures: 1 });
    },
    [Symbol.dispose]: () => server?.[Symbol.dispose](),
  };
}
