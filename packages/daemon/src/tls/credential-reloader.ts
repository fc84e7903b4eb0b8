import { type Clock, type Logger, messageOf, type Timer } from '@kontiki/std';
import { withReason } from '../log/warning-reason.js';
import type { KeyPair } from './context.js';
import {
  type CredentialFiles,
  type Credentials,
  checkHandshake,
  PARTS,
  type Part,
  readCredentials,
  versionOf,
} from './credentials.js';
import { lifetimesOf } from './lifetimes.js';

export interface CredentialReloaderOptions {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Interval of the checks that nobody asks for. */
const INTERVAL_MS = 1000;
/**
 * Changed files are read after this time, and count if they have not changed again. It bridges the steps of a writer,
 * between which a chain or a list of CAs is valid but incomplete, and the resolution of the files' timestamps.
 */
const SETTLE_MS = 50;
/** A check that takes longer, on a hanging file system for example, is not waited for. */
const MAX_WAIT_MS = 1000;
/** Remaining validity at which warnings begin. */
const EXPIRES_SOON_MS = 7 * 86_400_000;
/** The same for a CA, but at most a quarter of its lifetime. The alerts and `doctor` use the same rule. */
const CA_EXPIRES_SOON_MS = 180 * 86_400_000;
const WARNING_INTERVAL_MS = 86_400_000;

/**
 * Reloads certificate files when they change. The key pairs, the CAs and the revocation list are each replaced when their
 * files are valid. Until then the previous ones stay in use, and the reason is logged.
 */
export class CredentialReloader {
  current: Credentials;
  readonly #files: CredentialFiles;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #onChange: (() => void)[] = [];
  readonly #timer: Timer;
  /** Versions of the files that were last loaded or rejected. */
  readonly #checked: Map<Part, string>;
  readonly #rejected = new Set<Part>();
  /** The latest files that are each valid, if they fail a handshake together. */
  #unusable: Credentials | undefined;
  /** Settles when the check in progress is complete or overdue. */
  #running: Promise<void> | undefined;
  /** The check after it, which all who ask in the meantime share. */
  #next: Promise<void> | undefined;
  #warnedMs = Number.NEGATIVE_INFINITY;
  #authoritiesCheckedMs = Number.NEGATIVE_INFINITY;

  private constructor(
    files: CredentialFiles,
    current: Credentials,
    versions: Map<Part, string>,
    options: CredentialReloaderOptions,
  ) {
    this.current = current;
    this.#files = files;
    this.#clock = options.clock;
    this.#logger = options.logger;
    this.#checked = versions;
    this.#timer = options.clock.every(INTERVAL_MS, () => {
      this.#warnOfExpiry();
      void this.refresh();
    });
    this.#warnOfExpiry();
  }

  /** @throws Error if a file is invalid, see {@link readCredentials} */
  static async start(files: CredentialFiles, options: CredentialReloaderOptions): Promise<CredentialReloader> {
    // In this order, so that a change in between is detected.
    const versions = new Map<Part, string>();
    for (const part of PARTS) versions.set(part, await versionOf(part.paths(files)));
    return new CredentialReloader(files, await readCredentials(files), versions, options);
  }

  /** Whether files were rejected and not mended since, so that a restart would fail. */
  get hasInvalidFiles(): boolean {
    return this.#rejected.size > 0 || this.#unusable !== undefined;
  }

  onChange(callback: () => void): void {
    this.#onChange.push(callback);
  }

  /**
   * Resolves when {@link current} has all valid changes that were made before this call, or when the check is overdue.
   * Never rejects. Without a change it costs one `stat` of each file, in other threads.
   */
  refresh(): Promise<void> {
    if (this.#running === undefined) return this.#startCheck();
    // The check in progress may have seen the files before the change.
    this.#next ??= this.#running.then(() => {
      this.#next = undefined;
      return this.#running ?? this.#startCheck();
    });
    return this.#next;
  }

  stop(): void {
    this.#timer.cancel();
  }

  #startCheck(): Promise<void> {
    this.#running = new Promise((resolve) => {
      const overdue = this.#clock.after(MAX_WAIT_MS, resolve);
      void this.#check().finally(() => {
        overdue.cancel();
        this.#running = undefined;
        resolve();
      });
    });
    return this.#running;
  }

  async #check(): Promise<void> {
    const changes = (await Promise.all(PARTS.map((part) => this.#changeOf(part)))).filter((each) => each !== undefined);
    if (changes.length === 0) return;
    const changed: Credentials = Object.assign({}, this.#unusable ?? this.current, ...changes);
    try {
      await checkHandshake(this.#files, changed);
      [this.current, this.#unusable] = [changed, undefined];
    } catch (error) {
      this.#unusable = changed;
      this.#warnOfInvalidFiles(error);
      if (changed.revoked === this.current.revoked) return;
      this.current = { ...this.current, revoked: changed.revoked };
    }
    this.#logger.info('reloaded certificates', { 'valid-until': dateOf(this.current.own?.validUntilMs) });
    try {
      for (const callback of this.#onChange) callback();
    } catch (error) {
      this.#logger.warn('failed to use the reloaded certificates', { error: messageOf(error) });
    }
  }

  /** @returns `undefined` if the files are unchanged, invalid, or still being written */
  async #changeOf(part: Part): Promise<Partial<Credentials> | undefined> {
    const paths = part.paths(this.#files);
    let version = await versionOf(paths);
    for (let waitedMs = 0; version !== this.#checked.get(part) && waitedMs < MAX_WAIT_MS; waitedMs += SETTLE_MS) {
      await new Promise<void>((resolve) => this.#clock.after(SETTLE_MS, resolve));
      const [read] = await Promise.allSettled([part.read(this.#files)]);
      const before = version;
      version = await versionOf(paths);
      if (version !== before) continue;
      this.#checked.set(part, version);
      this.#rejected.delete(part);
      if (read.status === 'fulfilled') return read.value;
      this.#rejected.add(part);
      this.#warnOfInvalidFiles(read.reason);
    }
    return undefined;
  }

  #warnOfInvalidFiles(error: unknown): void {
    this.#logger.warn(
      'certificate files have changed but are invalid; keeping the previous certificates',
      withReason('invalid-certificate-files', { error: messageOf(error) }),
    );
  }

  #warnOfAuthorityExpiry(nowMs: number): void {
    if (nowMs - this.#authoritiesCheckedMs < WARNING_INTERVAL_MS) return;
    this.#authoritiesCheckedMs = nowMs;
    // A bundle of CAs may have many that have expired and are no longer in use.
    const due = lifetimesOf(this.current).find(
      ({ kind, fromMs, untilMs }) =>
        kind !== 'certificate' &&
        untilMs > nowMs &&
        untilMs - nowMs < Math.min(CA_EXPIRES_SOON_MS, (untilMs - fromMs) / 4),
    );
    if (due !== undefined)
      this.#logger.warn('a CA expires soon', { name: due.name, 'valid-until': dateOf(due.untilMs) });
  }

  #warnOfExpiry(): void {
    const nowMs = this.#clock.now();
    this.#warnOfAuthorityExpiry(nowMs);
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
