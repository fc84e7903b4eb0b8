/*
 * Gives the commands that read earlier revisions the backup as their source for those that are compacted.
 */
import { type History, JoinError, JoinedHistory, type Store } from '@kontiki/transfer';
import type { BackupArchive } from '../../backup/read/backup-archive.js';
import type { Invocation } from '../../command-line/command.js';
import { Exit, ExitCode } from '../../process/exit.js';

/** Errors of the modules that are loaded only if a backup is read. */
const BACKUP_ERRORS: ReadonlySet<string> = new Set(['BackupError', 'OfflineError', 'UnreachableError']);
const REMEDIES = {
  gap: 'If its service runs, repeat the command. Otherwise the changes in between are lost',
  different: 'It is that of another cluster, or from before a restore. If there is another one, name it with --from',
} as const;

export class JoinedBackup implements AsyncDisposable {
  readonly history: JoinedHistory;
  /** Why {@link optionalHistory} has done without the backup. */
  problem: string | undefined;
  readonly #store: Store;
  readonly #invocation: Invocation;
  readonly #opened: AsyncDisposableStack = new AsyncDisposableStack();
  readonly #givenFlags: readonly string[];
  #archive: BackupArchive | undefined;
  #name = 'the backup';

  constructor(invocation: Invocation, store: Store) {
    this.#invocation = invocation;
    this.#store = store;
    this.#givenFlags = ['from', 'identity-file', 'ssh-user']
      .filter((name) => invocation.flags.isSet(name))
      .map((name) => `--${name}`);
    this.history = new JoinedHistory(store, () => this.#open());
  }

  /** Whether a backup has been found, and can be read. */
  get isOpen(): boolean {
    return this.#archive !== undefined;
  }

  /** Whether it has revisions before a gap or a restore, which cannot be joined. */
  get hasEarlier(): boolean {
    return this.#archive?.hasEarlier ?? false;
  }

  /** What is left to do with revisions that cannot be joined. */
  get #resetText(): string {
    const { host } = this.#invocation;
    const command = (words: string): string => `"${host.name} backup ${words}"`;
    return (
      `${command('log --prefix PREFIX')} lists what the backup has, and ` +
      `${command('restore --into-cluster --prefix PREFIX --at REVISION')} resets keys to it, which also reverts their later changes` +
      (this.#givenFlags.length === 0 ? '' : `. Give them the same ${this.#givenFlags.join(' and ')}`)
    );
  }

  /** Follows the message that a revision is compacted: why the backup does not help, or how to name one. */
  get limitText(): string {
    if (this.#archive === undefined) return 'To read compacted revisions from a backup, name it with --from';
    const { span, obstacles } = this.#archive;
    const text = [`In ${this.#name}, the history begins at revision ${span.first}`, ...obstacles.slice(0, 3)].join(
      '; ',
    );
    return this.hasEarlier ? `${text}. ${this.#resetText}` : text;
  }

  /** The history, which begins with that of the cluster if the backup cannot be used. */
  optionalHistory(): History {
    const [joined, self] = [this.history.storeFor([]), this];
    return {
      ...joined,
      async *watch(range, first, signal) {
        let hasBegun = false;
        try {
          for await (const watched of (self.problem === undefined ? joined : self.#store).watch(range, first, signal)) {
            hasBegun ||= watched.changes.length > 0;
            yield watched;
          }
        } catch (error) {
          self.problem = self.problemOf(error);
          if (self.problem === undefined || hasBegun) throw error;
          yield* self.#store.watch(range, first, signal);
        }
      },
    };
  }

  /** @returns undefined unless the error means that the backup cannot be used */
  problemOf(error: unknown): string | undefined {
    if (error instanceof JoinError) {
      const problem = error.reason === 'gap' ? 'does not reach' : 'does not fit';
      const damage = this.#archive!.obstacles.slice(0, 3).map((reason) => `; ${reason}`);
      return `${this.#name} ${problem} the history of the cluster: ${error.message}${damage.join('')}. ${REMEDIES[error.reason]}. ${this.#resetText}`;
    }
    const isOfBackup = error instanceof Error && BACKUP_ERRORS.has(error.name);
    return isOfBackup ? `${this.#name} cannot be read: ${error.message}` : undefined;
  }

  /** @param outcome  a further line of the message. @throws Exit if the error is about the backup, and else the error */
  rethrow(error: unknown, outcome = ''): never {
    const problem = this.problemOf(error);
    if (problem === undefined) throw error;
    throw new Exit(ExitCode.Error, `a revision is compacted, and ${problem}${outcome && `\n${outcome}`}`, {
      cause: error,
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#opened.disposeAsync();
  }

  async #open(): Promise<BackupArchive | undefined> {
    const { openChosenBackup } = await import('./chosen-backup.js');
    const backup = this.#opened.use(await openChosenBackup(this.#invocation, { needsKey: true, isOfEndpoints: true }));
    if (backup === undefined) return undefined;
    this.#name = `the backup ${backup.storage.location}`;
    const { stderr } = this.#invocation.host;
    if (stderr.isTerminal) stderr.write(`Reading compacted revisions from ${backup.storage.location}\n`);
    const { BackupReader } = await import('../../backup/read/backup-reader.js');
    const { BackupArchive } = await import('../../backup/read/backup-archive.js');
    this.#archive = this.#opened.use(await BackupArchive.open(new BackupReader(backup)));
    return this.#archive;
  }
}
