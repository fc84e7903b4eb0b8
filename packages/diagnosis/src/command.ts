/*
 * The only place where commands become shell text. Names and URLs come from the cluster, and can contain anything.
 */
import type { ServerFacts } from './facts.js';
import type { Action, Invocation, Step } from './finding.js';
import { shellWord } from './shell.js';

/** The server that a command is sent to. */
export type Target = Pick<ServerFacts, 'url'> | undefined;

/** Quotes words for a POSIX shell. */
export function shellWords(...words: readonly string[]): string {
  return words.map(shellWord).join(' ');
}

export function commandStep(text: string, invocation: Invocation): Step {
  const { argv, endpoints, outputFile } = invocation;
  const command = [
    // `--endpoints` would be refused while this variable is set.
    ...(endpoints === undefined ? [] : [`ETCDCTL_ENDPOINTS=${shellWords(endpoints)}`]),
    shellWords(...argv),
    ...(outputFile === undefined ? [] : ['>', shellWords(outputFile)]),
  ].join(' ');
  return { text, command, invocation };
}

/** Adds to a step, or to its text, what it asks for. */
export function doing(kind: Action['kind'], step: Step | string, details?: Omit<Action, 'kind'>): Step {
  return { ...(typeof step === 'string' ? { text: step } : step), action: { kind, ...details } };
}

/** Names the condition with which the text of a step begins. */
export function when(condition: string, step: Step | string): Step {
  return { ...(typeof step === 'string' ? { text: step } : step), condition };
}

/** A step that runs `kontikictl`. */
export function ctlStep(text: string, target: Target, args: readonly string[], outputFile?: string): Step {
  return commandStep(text, { argv: ['kontikictl', ...args], endpoints: target?.url, outputFile });
}
