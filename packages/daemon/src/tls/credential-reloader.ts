import { type Clock, type Logger, messageOf, type Timer } from '@kontiki/std';
import type { KeyPair } from './context.js';
import { type CredentialFiles, type Credentials, readCredentials, versionOf } from './credentials.js';

export interface CredentialReloaderOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Interval in which the files are checked. Default 1 s. */
  readonly intervalMs?: number;
}

const INTERVAL_MS = 1000;
/** Remaining validity at which warnings begin. */
const EXPIRES_SOON_MS = 7 * 86_400_000;
const WARNING_INTERVAL_MS = 86_400_000;

/**
 * Reloads certificate files when they change. New ones take effect when the files have not changed between two checks and
 * are all valid. Until then the previous ones stay in use, and the reason is logged.
 */
export class CredentialReloader {
  current: Credentials;
  readonly #files: CredentialFiles;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #onChange: (() => void)[] = [];
  readonly #timer: Timer;
  /** Version of the files that were last loaded or rejected. */
  #checkedVersion: string;
  #lastVersion: string;
  #reloading: Promise<void> | undefined;
  #warnedMs = Number.NEGATIVE_INFINITY;

  private constructor(
    files: CredentialFiles,
    current: Credentials,
    version: string,
    options: CredentialReloaderOptions,
  ) {
    this.current = current;
    this.#files = files;
    this.#clock = options.clock;
    this.#logger = options.logger;
    this.#checkedVersion = version;
    this.#lastVersion = version;
    this.#timer = options.clock.every(options.intervalMs ?? INTERVAL_MS, () => {
      this.#reloading ??= this.#check().finally(() => {
        this.#reloading = undefined;
      });
    });
    this.#warnOfExpiry();
  }

  /** @throws Error if a file is invalid, see {@link readCredentials} */
  static async start(files: CredentialFiles, options: CredentialReloaderOptions): Promise<CredentialReloader> {
    // In this order, so that a change in between is detected.
    const version = await versionOf(files);
    return new CredentialReloader(files, await readCredentials(files), version, options);
  }

  onChange(callback: () => void): void {
    this.#onChange.push(callback);
  }

  /** Resolves when the check in progress, if any, is complete. */
  get idle(): Promise<void> {
    return this.#reloading ?? Promise.resolve();
  }

  stop(): void {
    this.#timer.cancel();
  }

  async #check(): Promise<void> {
    this.#warnOfExpiry();
    const version = await versionOf(this.#files);
    const isStable = version === this.#lastVersion;
    this.#lastVersion = version;
    if (isStable && version !== this.#checkedVersion) await this.#reload(version);
  }

  async #reload(version: string): Promise<void> {
    try {
      const read = await readCredentials(this.#files);
      if ((await versionOf(this.#files)) !== version) return;
      this.current = read;
      this.#logger.info('reloaded certificates', { 'valid-until': dateOf(read.own?.validUntilMs) });
      for (const callback of this.#onChange) callback();
    } catch (error) {
      this.#logger.warn('certificate files have changed but are invalid; keeping the previous certificates', {
        error: messageOf(error),
      });
    }
    this.#checkedVersion = version;
  }

  #warnOfExpiry(): void {
    const nowMs = this.#clock.now();
    if (nowMs - this.#warnedMs < WARNING_INTERVAL_MS) return;
    const { own, dial } = this.current;
    const pairs = [
      { pair: own, files: this.#files.certificate },
      ...(dial === own ? [] : [{ pair: dial, files: this.#files.dialCertificate }]),
    ];
    for (const { pair, files } of pairs) {
      const message = pair && validityProblem(pair, nowMs);
      if (message === undefined) continue;
      this.#warnedMs = nowMs;
      this.#logger.warn(message, {
        'cert-file': files?.certFile,
        'valid-from': dateOf(pair?.validFromMs),
        'valid-until': dateOf(pair?.validUntilMs),
      });
    }
  }
}

/** Why clients reject the certificate, or will soon. */
function validityProblem({ validFromMs, validUntilMs }: KeyPair, nowMs: number): string | undefined {
  if (validFromMs > nowMs) return 'a certificate is not valid yet: clients reject it until then';
  if (validUntilMs <= nowMs) return 'a certificate has expired: clients reject it until it is replaced';
  return validUntilMs - nowMs <= EXPIRES_SOON_MS ? 'a certificate expires soon' : undefined;
}

function dateOf(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : new Date(ms).toISOString();
}
