import type { Clock, Logger } from '@kontiki/std';
import type { Trouble } from '../observability/trouble.js';
import type { Majority } from './cluster-trouble.js';

export interface CorruptionGuardPorts {
  readonly trouble: Pick<Trouble, 'has' | 'end'>;
  isVoter(): boolean;
  /** Asks the voters whether a majority of them has sound data. */
  majority(): Promise<Majority>;
  /** Reads all data and compares it with that of the voters. Must resolve; false if it cannot tell. */
  isSound(): Promise<boolean>;
  /** Whether the alarm CORRUPT of this member is active. */
  hasAlarm(): boolean;
  setAlarm(isActive: boolean): Promise<unknown>;
  /** Whether a flag asks for the alarm even beside a sound majority. */
  readonly keepsAlarm: boolean;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
}

/** First and longest delay between two checks of data that was found corrupt. */
const MIN_RECHECK_MS = 2000;
const MAX_RECHECK_MS = 600_000;

/**
 * What a member with corrupt data does by itself. It raises the alarm CORRUPT if the sound voters are no majority. And
 * it checks its data again, since a file may have been put back, a snapshot received, or a read have failed only once.
 */
export class CorruptionGuard {
  readonly #ports: CorruptionGuardPorts;
  #isChecking = false;
  /** The alarm is raised once, so that an operator can overrule it. */
  #hasRaised = false;
  #recheckAtMs = 0;
  #recheckMs = MIN_RECHECK_MS;

  constructor(ports: CorruptionGuardPorts) {
    this.#ports = ports;
  }

  /** To be called every second. */
  async check(): Promise<void> {
    if (this.#isChecking || !this.#ports.trouble.has('corruption')) return;
    this.#isChecking = true;
    try {
      await this.#followMajority();
      await this.#recheckIfDue();
    } catch (error) {
      // Without a leader the alarm cannot change. The next check tries again.
      this.#ports.logger.debug('failed to change the alarm CORRUPT', { error: String(error) });
    } finally {
      this.#isChecking = false;
    }
  }

  async #followMajority(): Promise<void> {
    const { isVoter, majority, hasAlarm, setAlarm, keepsAlarm, logger } = this.#ports;
    if (!isVoter()) return;
    const found = await majority();
    if (found === 'healthy') {
      if (hasAlarm() && !keepsAlarm) await setAlarm(false);
      this.#hasRaised = false;
    } else if (found === 'troubled' && !this.#hasRaised) {
      if (!hasAlarm()) await setAlarm(true);
      this.#hasRaised = true;
      logger.error('no majority of the voters has sound data: writes are rejected');
    }
  }

  async #recheckIfDue(): Promise<void> {
    const { clock, isSound, hasAlarm, setAlarm, trouble } = this.#ports;
    if (clock.monotonic() < this.#recheckAtMs) return;
    const isMended = await isSound();
    // The delay is never reset: a disk that fails at times must not keep all members hashing.
    this.#recheckAtMs = clock.monotonic() + this.#recheckMs;
    this.#recheckMs = Math.min(2 * this.#recheckMs, MAX_RECHECK_MS);
    if (!isMended) return;
    if (hasAlarm()) await setAlarm(false);
    this.#hasRaised = false;
    trouble.end('corruption');
  }
}
