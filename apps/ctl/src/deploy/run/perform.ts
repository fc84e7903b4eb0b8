import type { Host } from '../../process/host.js';

/** How the steps of a plan are printed and performed. */
export interface Performer<Step> {
  describe(step: Step): string;
  /** @returns sentences for the operator. @throws Error */
  perform(step: Step): Promise<readonly string[]>;
}

/** @param problems  why members are not ready, by their names */
export function refusalError(refusals: readonly string[], problems: ReadonlyMap<string, string> = new Map()): Error {
  const lines = [...problems].map(([name, problem]) => `${name} is not ready: ${problem}`);
  return new Error(['nothing was changed.', ...refusals.map((each) => `${each}.`), ...lines].join('\n'));
}

export function printSteps({ stdout }: Host, lines: readonly string[]): void {
  if (lines.length > 0) stdout.write(`Plan:\n${lines.map((line, i) => `  ${i + 1}. ${line}\n`).join('')}`);
}

/** Performs the steps in order, and prints the progress. @throws Error at the first step that fails */
export async function performSteps<Step>(
  { stdout }: Host,
  steps: readonly Step[],
  performer: Performer<Step>,
): Promise<void> {
  for (const [i, step] of steps.entries()) {
    stdout.write(`[${i + 1}/${steps.length}] ${performer.describe(step)}\n`);
    await stdout.flushed();
    const sentences = await performer.perform(step).catch((cause: Error) => {
      const remedy = 'When the cause is fixed, the same command continues.';
      throw new Error(`step ${i + 1} has failed (${performer.describe(step)}): ${cause.message}\n${remedy}`, { cause });
    });
    for (const sentence of sentences) stdout.write(`${sentence}\n`);
  }
}
