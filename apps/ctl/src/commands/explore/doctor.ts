import { setTimeout as sleep } from 'node:timers/promises';
import { type Diagnosis, diagnose, needsAction } from '@kontiki/diagnosis';
import type { Run } from '../../command-line/command.js';
import { Collector } from '../../doctor/collector.js';
import { ownCertificateOf } from '../../doctor/read-tls.js';
import { diagnosisLines } from '../../printers/diagnosis-lines.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import type { Settings } from '../../session/settings.js';
import { readSettings } from '../with-session.js';

const DEFAULT_TIMEOUT_MS = 6000;
const MIN_TIMEOUT_MS = 2000;
const PAUSE_MS = 1000;
const SLOW_RESPONSES =
  'Responses that came too late. If the machines or the network are slow, add --command-timeout=30s.';

export const doctor: Run = async (invocation) => {
  const { flags, host } = invocation;
  const { settings } = await readSettings(invocation);
  const format = flags.text('write-out');
  const timeoutMs = flags.isSet('command-timeout') ? flags.number('command-timeout') : DEFAULT_TIMEOUT_MS;
  if (format !== 'simple' && format !== 'json') throw badArguments('doctor supports --write-out simple and json');
  if (timeoutMs < MIN_TIMEOUT_MS) throw badArguments('doctor needs a --command-timeout of at least 2s');
  if (settings.endpoints.length === 0) throw badArguments('name at least one member with --endpoints');
  const diagnosis = await examine(settings, timeoutMs);
  const lines =
    format === 'json'
      ? [JSON.stringify({ needsAction: needsAction(diagnosis), ...diagnosis })]
      : diagnosisLines(diagnosis);
  host.stdout.write(`${lines.join('\n')}\n`);
  if (needsAction(diagnosis)) throw new Exit(ExitCode.Error);
};

/** Takes two samples, and more while there is a problem and time is left: an election or a restart ends by itself. */
async function examine(settings: Settings, timeoutMs: number): Promise<Diagnosis> {
  const endMs = performance.now() + timeoutMs;
  const sampleMs = (timeoutMs - PAUSE_MS) / 2;
  const ownCertificate = ownCertificateOf(settings.tls?.());
  await using collector = new Collector(settings);
  const first = await collector.sample(sampleMs);
  for (;;) {
    await sleep(PAUSE_MS);
    const startedMs = performance.now();
    const diagnosis = diagnose({ first, latest: await collector.sample(sampleMs), ownCertificate });
    if (needsAction(diagnosis) && performance.now() + PAUSE_MS + sampleMs <= endMs) continue;
    // A certificate probe gives up after half of the time.
    const wasSlow =
      performance.now() - startedMs >= sampleMs / 2 && (needsAction(diagnosis) || diagnosis.unchecked.length > 0);
    return wasSlow ? { ...diagnosis, unchecked: [...diagnosis.unchecked, SLOW_RESPONSES] } : diagnosis;
  }
}
