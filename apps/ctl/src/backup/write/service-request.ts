import { pause } from '@kontiki/std';
import { readLastRecord } from '../catalog.js';
import { BackupError } from '../errors.js';
import { newRequestName } from '../format/file-names.js';
import { listAll } from '../storage/storage.js';
import { type BackupEnd, findBackupEnd } from './continuation.js';
import type { BackupOptions } from './options.js';
import type { ClusterStatus } from './source.js';

const LOOK_MS = 2_000;
/** A service that has seen a request adds a file within half of this. */
const SILENCE_MS = 30_000;

/** Asks the service that writes to a place for a backup, since only one process can write there. */
export class ServiceRequest implements AsyncDisposable {
  readonly #options: BackupOptions;
  #sent: { readonly name: string; readonly status: ClusterStatus } | undefined;

  constructor(options: BackupOptions) {
    this.#options = options;
  }

  /**
   * Sends the request, once, and waits as long as the service adds files.
   * @returns undefined if no service writes there, or it is silent
   * @throws BackupError; what the source throws
   */
  async wait(): Promise<BackupEnd | undefined> {
    const { storage, clock, signal } = this.#options;
    let last = await readLastRecord(storage);
    if (this.#sent === undefined && last?.isService !== true) return undefined;
    const { name, status } = this.#sent ?? (await this.#send());
    for (let heardMs = clock.monotonic(); clock.monotonic() - heardMs < SILENCE_MS;) {
      await pause(clock, LOOK_MS, signal);
      if ((await listAll(storage, { prefix: name })).length === 0) return this.#checkResult(status);
      const latest = await readLastRecord(storage);
      if (latest?.sequence !== last?.sequence) [last, heardMs] = [latest, clock.monotonic()];
    }
    return undefined;
  }

  /** A request that stays costs the next service one snapshot. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#sent !== undefined) await this.#options.storage.remove(this.#sent.name).catch(() => undefined);
  }

  async #send(): Promise<{ readonly name: string; readonly status: ClusterStatus }> {
    const { storage, logger, fullEveryMs } = this.#options;
    const sent = { status: await this.#status(), name: newRequestName(fullEveryMs) };
    this.#sent = sent;
    await storage.create(sent.name, []);
    logger.info('a service has written here last; asking it for the backup', { file: sent.name });
    return sent;
  }

  async #status(): Promise<ClusterStatus> {
    const { source, signal, attempts = 1 } = this.#options;
    for (let attempt = 1; ; attempt++) {
      const ending = new AbortController();
      try {
        return await (await source.connect(AbortSignal.any([signal, ending.signal]))).status();
      } catch (error) {
        if (attempt >= attempts || error instanceof BackupError) throw error;
      } finally {
        ending.abort();
      }
    }
  }

  /** The service has its own endpoints and keys. */
  async #checkResult({ clusterId, revision }: ClusterStatus): Promise<BackupEnd> {
    const { storage, encryptor } = this.#options;
    const recipients = encryptor?.recipients ?? [];
    const found = await findBackupEnd({ ...this.#options, recipients, changesRecipients: true });
    const { end, fullTimeMs } = found;
    if (fullTimeMs !== undefined && end?.clusterId === clusterId.toString(16) && end.poll.revision >= revision) {
      // Two clusters can have one id.
      if (end.poll.revision <= (await this.#status()).revision) return found;
    }
    const [damage] = fullTimeMs === undefined ? found.damage.values() : [];
    if (damage !== undefined) throw new BackupError('CORRUPT', `${damage}: add --full-every=1ms for a new snapshot`);
    throw new BackupError(
      'IN_USE',
      `the service that writes to ${storage.location} has not stored revision ${revision} of this cluster for these recipients: ` +
        'give the --endpoints and --recipient of the service, or stop it first',
    );
  }
}
