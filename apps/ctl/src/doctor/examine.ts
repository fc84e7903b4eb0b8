import { setTimeout as sleep } from 'node:timers/promises';
import { type Diagnosis, diagnose, needsAction } from '@kontiki/diagnosis';
import type { Settings } from '../session/settings.js';
import { Collector } from './collector.js';
import { ownCertificateOf } from './read-tls.js';

const PAUSE_MS = 1000;
const SLOW_RESPONSES =
  'Responses that came too late. If the machines or the network are slow, add --command-timeout=30s.';

/** Takes two samples, and more while there is a problem and time is left: an election or a restart ends by itself. */
export async function examine(settings: Settings, timeoutMs: number): Promise<Diagnosis> {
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
