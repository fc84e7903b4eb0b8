/*
 * Prints and performs a plan.
 */
import { giveUpCommand, readProgress, removeProgress } from '../folder/progress-files.js';
import { addDeployments, createDeploymentId } from '../folder/wanted.js';
import { describeStep } from '../plan/describe.js';
import type { Progress } from '../plan/progress.js';
import type { Plan } from '../plan/steps.js';
import { Performer, type PerformerContext } from './performer.js';
import { recordTunnel, type Site } from './site.js';

/** @param problems  why members are not ready, by their names */
export function refusalError(refusals: readonly string[], problems: ReadonlyMap<string, string> = new Map()): Error {
  const lines = [...problems].map(([name, problem]) => `${name} is not ready: ${problem}`);
  return new Error(['nothing was changed.', ...refusals.map((each) => `${each}.`), ...lines].join('\n'));
}

/** @param notes  whole lines about the folder's settings */
export function printPlan({ host }: Site, { steps, warnings }: Plan, notes: readonly string[] = []): void {
  for (const line of [...notes, ...warnings.map((each) => `Warning: ${each}.`)]) host.stderr.write(`${line}\n`);
  if (steps.length > 0) host.stdout.write('Plan:\n');
  for (const [i, step] of steps.entries()) {
    if (step.phase !== steps[i - 1]?.phase) host.stdout.write(`  ${step.phase}\n`);
    host.stdout.write(`    ${i + 1}. ${describeStep(step)}\n`);
  }
}

class StepError extends Error {
  readonly step: Plan['steps'][number];

  constructor(
    step: StepError['step'],
    number: number,
    cause: Error,
    remedy = 'When the cause is fixed, the same command continues.',
  ) {
    super(`step ${number} has failed (${describeStep(step)}): ${cause.message}\n${remedy}`, { cause });
    this.step = step;
  }
}

/**
 * Performs the steps in order, and prints the progress.
 *
 * @param place  of these steps in the printed plan
 * @throws Error at the first step that fails
 */
export async function performSteps(
  context: PerformerContext,
  steps: Plan['steps'],
  { done, total }: { readonly done: number; readonly total: number } = { done: 0, total: steps.length },
): Promise<void> {
  const { host, folder } = context.site;
  const id = createDeploymentId();
  // A folder that was never deployed must not look as if it had been.
  const isDeployment = steps.length > 0 && context.wanted.services.length > 0;
  await addDeployments(folder, [...context.wanted.deployments, ...(isDeployment ? [id] : [])]);
  const performer = new Performer(context, id);
  for (const [i, step] of steps.entries()) {
    host.stdout.write(`[${done + i + 1}/${total}] ${describeStep(step)}\n`);
    await host.stdout.flushed();
    const sentences = await performer.perform(step).catch((cause: Error) => {
      throw new StepError(step, done + i + 1, cause, context.remedy?.(steps.slice(i)));
    });
    for (const sentence of sentences) host.stdout.write(`${sentence}\n`);
  }
}

/**
 * Performs the rest of a restore or a recovery. It is finished when the members serve, even if the backup then fails.
 *
 * @returns what is wrong with the backup
 * @throws Error if it is unfinished
 */
export async function finish(
  context: PerformerContext,
  { steps, left }: Plan,
  progress: Progress,
  done = 0,
): Promise<readonly string[]> {
  const { site, signal } = context;
  const { folder } = site;
  const problems = [...left];
  try {
    await performSteps(context, steps, { done, total: done + steps.length });
  } catch (cause) {
    const step = cause instanceof StepError ? cause.step : undefined;
    // A restore stops the backup before it exchanges any data.
    const isServing = step && step.kind !== 'stop' && 'service' in step && step.service.role === 'backup';
    if (signal?.aborted || !isServing) {
      const recorded = await readProgress(folder, 'survivor' in progress ? 'recover' : 'restore');
      // Ctrl-C also ends ssh.
      const lines = [signal?.aborted ? 'it was interrupted. The same command continues.' : (cause as Error).message];
      if (recorded?.stage === 'sending') lines.push('The members still have their old data.');
      if (recorded !== undefined) lines.push(`To abandon it instead, run \`${giveUpCommand(folder, progress)}\`.`);
      throw new Error(lines.join('\n'), { cause });
    }
    const remedy = `When that is fixed, run \`${folder.command('cluster deploy --start backup')}\``;
    problems.push(`${((cause as Error).cause as Error).message}\n${remedy}`);
  }
  await recordTunnel(site);
  await removeProgress(folder, progress);
  return problems;
}
