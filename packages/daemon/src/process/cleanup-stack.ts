/** The steps that undo a start. They run in reverse order, and one that fails does not keep the others from running. */
export class CleanupStack {
  readonly #steps: (() => unknown)[] = [];
  #running: Promise<void> | undefined;

  /** Adds a step that runs before those that were added earlier. */
  push(step: () => unknown): void {
    this.#steps.push(step);
  }

  /** Adds a step that runs after all others. */
  runLast(step: () => unknown): void {
    this.#steps.unshift(step);
  }

  /** Runs each step once. Calls that overlap share their result. @throws the error of the first step that has failed */
  run(): Promise<void> {
    this.#running ??= this.#runSteps().finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  /** Undoes a start that has failed. @throws `error`, which came before any error of a step */
  async abort(error: unknown): Promise<never> {
    await this.run().catch(() => {});
    throw error;
  }

  async #runSteps(): Promise<void> {
    const errors: unknown[] = [];
    for (let step = this.#steps.pop(); step !== undefined; step = this.#steps.pop()) {
      try {
        await step();
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  }
}
