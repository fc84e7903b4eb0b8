import { shellWord } from '@kontiki/diagnosis/shell';

/** The name of a shell function or a program, and its arguments. */
export type Call = readonly (string | number)[];

/** A script that defines the functions of a file in `scripts/`, and then makes these calls. */
export function scriptOf(functions: string, ...calls: readonly Call[]): string {
  return [functions, ...calls.map((words) => words.map(String).map(shellWord).join(' '))].join('\n');
}
