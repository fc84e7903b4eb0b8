import { addAbortListener, removeAbortListener } from '@kontiki/std';

/** An AbortController that follows several signals. Must be unlinked, because they keep a reference to it. */
export class LinkedAbortController {
  readonly #controller: AbortController = new AbortController();
  readonly #sources: readonly AbortSignal[];

  constructor(...sources: readonly (AbortSignal | undefined)[]) {
    this.#sources = sources.filter((source) => source !== undefined);
    for (const source of this.#sources) {
      if (source.aborted) this.abort(source.reason);
      else addAbortListener(source, this.#follow);
    }
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  abort(reason: unknown): void {
    this.unlink();
    this.#controller.abort(reason);
  }

  /** Stops following the other signals. */
  unlink(): void {
    for (const source of this.#sources) removeAbortListener(source, this.#follow);
  }

  readonly #follow = (source: AbortSignal): void => this.abort(source.reason);
}
