/** An operator who takes the printed steps of a remedy literally. */
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Action, Step } from '@kontiki/diagnosis';
import type { ServerProcess } from '@kontiki-tools/harness';
import { expect } from 'vitest';

/** @param name  of the action's member, or else the subject */
type Performers = { readonly [Kind in Action['kind']]?: (action: Action, name: string, step: Step) => unknown };

/** What the remedy leaves to the operator. Each decision must match a step, so that changed advice does not go untested. */
export interface Choices {
  /** Those that hold. */
  readonly conditions?: readonly string[];
  /** The steps that the operator cannot take. */
  readonly impossible?: Action['kind'];
  /** What the test performs itself. */
  readonly actions?: Performers;
  /** For the words in capitals. */
  readonly values?: Readonly<Record<string, string>>;
  /** The server that a step means if it names no member of the rig. Default: m1. */
  readonly subject?: string;
  /** Removes unwanted keys from the file of an import. Without it, all keys are wanted. */
  review?(preview: string, file: string): void;
  /** Called before each step that applies. It does not replace the step. */
  beforeStep?(step: Step): unknown;
}

/** The part of `RemedyRig` that the operator uses. */
interface Rig {
  readonly directory: string;
  readonly running: readonly string[];
  member(name: string): ServerProcess;
  flagsOf(name: string): readonly string[];
  start(names: readonly string[], ...flags: readonly string[]): Promise<void>;
  changeMembers(script: string): Promise<string>;
  join(name: string, output: string): string;
}

/** Returns the steps that apply. @throws Error if one cannot be performed, or if a decision matches nothing */
export function planRemedy(remedy: readonly Step[], { conditions = [], impossible, actions = {} }: Choices): Step[] {
  const applies = ({ condition, action }: Step, i: number): boolean => {
    if (action !== undefined && action.kind === impossible) return false;
    return condition === 'otherwise' ? !applies(remedy[i - 1]!, i - 1) : !condition || conditions.includes(condition);
  };
  const plan = remedy.filter(applies);
  const unused = [
    ...conditions.filter((name) => !remedy.some(({ condition }) => condition === name)),
    ...[impossible ?? []].flat().filter((kind) => !remedy.some(({ action }) => action?.kind === kind)),
    ...Object.keys(actions).filter((kind) => !plan.some(({ action }) => action?.kind === kind)),
  ];
  if (unused.length > 0) throw new Error(`no step has ${unused.join(' or ')}:\n${JSON.stringify(remedy, null, 1)}`);
  const manual = plan.find(({ action, command }) => action === undefined && command === undefined);
  if (manual !== undefined) throw new Error(`"${manual.text}" has neither an action nor a command`);
  return plan;
}

/** The flags of a member after an action. */
export function changedFlags(before: readonly string[], { flags = [], without = [], secured = [] }: Action): string[] {
  const nameOf = (flag: string): string => flag.split('=')[0]!;
  const kept = before.filter((flag) => ![...without, ...flags.map(nameOf)].includes(nameOf(flag)));
  return [...kept.map((flag) => (secured.includes(nameOf(flag)) ? flag.replace('http:', 'https:') : flag)), ...flags];
}

/** Performs every step that applies. @throws Error if one fails */
export async function followRemedy(rig: Rig, remedy: readonly Step[], choices: Choices): Promise<void> {
  const { subject = 'm1' } = choices;
  const values: Record<string, string | undefined> = { LARGER_QUOTA: '100000000', ...choices.values };
  let preview = '';
  let stopped: readonly string[] = [];

  function fill(text: string, name: string): string {
    const { dataDirectory, peerUrl } = rig.member(name);
    Object.assign(values, { DATA_DIR: dataDirectory, NAME: name, PEER_URL: peerUrl });
    return text.replace(/\b[A-Z_]{4,}\b(?!=)/g, (word) => values[word] ?? expect.unreachable(`no ${word} for ${text}`));
  }

  const run = (name: string, { text, command }: Step): Promise<string> =>
    rig.changeMembers(fill(command ?? expect.unreachable(`"${text}" has no command`), name));

  async function stopAll(): Promise<void> {
    stopped = rig.running;
    await Promise.all(stopped.map((name) => rig.member(name).stop()));
  }

  const performers: Performers = {
    // The test decides with its conditions, and no client runs during a remedy.
    decide() {},
    'stop-clients'() {},
    async 'copy-directory'(_, name, step) {
      await rig.member(name).stop();
      await run(name, step);
      rig.member(name).launch();
    },
    async preview(_, name, step) {
      preview = await run(name, step);
    },
    async import(_, name, step) {
      choices.review?.(preview, join(rig.directory, step.invocation!.argv[3]!));
      await run(name, step);
    },
    async 'list-members'(_, name, step) {
      const rows = (await run(name, step)).split('\n').map((line) => line.split(', '));
      values['MEMBER_ID'] = rows.find((row) => row.includes(rig.member(name).peerUrl))?.[0];
    },
    async 'move-aside'(_, name, step) {
      await rig.member(name).stop();
      if (existsSync(rig.member(name).dataDirectory)) await run(name, step);
    },
    remove: (_, name, step) => (!step.command!.includes('MEMBER_ID') || values['MEMBER_ID']) && run(name, step),
    async add(_, name, step) {
      values['NEW_MEMBER_ID'] = rig.join(name, await run(name, step));
    },
    async 'move-all-aside'(_, __, step) {
      await stopAll();
      for (const name of stopped) await run(name, step);
    },
    restore: (_, name, step) => run(name, step),
    'start-all': () => rig.start(stopped),
    start: ({ flags }, name) =>
      flags === undefined
        ? rig.start([name])
        : rig.member(name).launch(flags.map((flag) => flag.replaceAll('NAME', name))),
    stop: (_, name) => rig.member(name).stop(),
    async force(_, survivor) {
      await stopAll();
      for (const { dataDirectory } of stopped.map((name) => rig.member(name)))
        cpSync(dataDirectory, `${dataDirectory}.copy`, { recursive: true });
      await rig.start([survivor], '--force-new-cluster');
    },
    async restart(action, only) {
      for (const name of action.member === undefined ? rig.running : [only]) {
        const flags = changedFlags(rig.flagsOf(name), {
          ...action,
          flags: (action.flags ?? []).map((each) => fill(each, name)),
        });
        if (flags.join() === rig.flagsOf(name).join()) continue;
        await rig.member(name).stop();
        await rig.start([name], ...flags);
      }
    },
    async 'when-healthy'(_, name, step) {
      for (const each of rig.running) await rig.member(each).ready();
      await run(name, step);
    },
    ...choices.actions,
  };

  for (const step of planRemedy(remedy, choices)) {
    const { action, text } = step;
    // A member that has not published its name is called by its id.
    const name = /^m\d$/.test(action?.member ?? '') ? action!.member! : subject;
    // The operator reads only the text.
    for (const flag of [...(action?.flags ?? []), ...(action?.secured ?? [])])
      expect(text).toContain(flag.split('=')[0]!.slice(2));
    await choices.beforeStep?.(step);
    if (action === undefined) await run(name, step);
    else await (performers[action.kind] ?? expect.unreachable(`the test must perform "${text}"`))(action, name, step);
  }
}
