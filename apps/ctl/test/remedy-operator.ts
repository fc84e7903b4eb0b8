/** An operator who takes the printed steps of a remedy literally. */
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerProcess } from '@kontiki-tools/harness';
import { expect } from 'vitest';
import { type Action, type Decisions, planRemedy, type Step } from './remedy-reader.js';

/** What the remedy leaves to the operator. */
export interface Choices extends Decisions {
  /** For the words in capitals. */
  readonly values?: Readonly<Record<string, string>>;
  /** The member that "it" and "that server" refer to. Default: m1. */
  readonly subject?: string;
  /** Removes unwanted keys from the file of an import. Without it, all keys are wanted. */
  review?(preview: string, file: string): void;
  /** Called before each step that applies. It does not replace the step. */
  beforeStep?(text: string): unknown;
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

/** Sentences that ask for nothing but the command of their step. */
const COMMANDS: readonly RegExp[] = [
  /(?:Stop the clients, delete no data directory, and )?save a snapshot(?: of m\d)?/,
  /Export the keys of m\d|Export the current keys, to see their size/,
  /Check that copy/,
  /Run this only if you want all that remain/,
  /Give m\d that data/,
  /List the kept members|Promote it(?: when it has caught up)?|Remove it/,
  /Store (?:that address|the new one|the peer URL at which the other servers reach m\d)/,
  /Clear the alarm|Clear any alarm that was restored with the copy/,
  /See which keys and which history take the space|Discard the history|Release the unused space/,
  /See what fills the prefix|Delete them|Raise the quota/,
];

/** Sentences that leave nothing to do. */
const REMARKS: readonly RegExp[] = [
  // Explanations.
  /Current values stay|Each member pauses in turn|This discards nothing|Its old files are kept/,
  /Keys marked \+ may have been deleted on purpose|Keys marked ! were not imported/,
  /Neither (?:a majority|more members) nor a higher revision proves that it is right/,
  /KEPT_ENDPOINT is one of its client URLs/,
  /The leader could overwrite that data|The guide shows how to list and recover its keys/,
  /Writes that only the lost members had are gone then/,
  /Writes pause, because restarted members may reject the old certificates/,
  /This deletes the oldest audit lines beyond that size/,
  // The test decides these with its conditions and its subject.
  /Choose the (?:data|cluster) to keep, by what each (?:member )?holds/,
  /Keep the data of m\d: no other member has any|Keep cluster \d: no other has any data/,
  /Then take the next steps for one (?:server of the other clusters|removed server) at a time/,
  // The rig has no cluster folder. secure-cluster.test.ts runs these steps.
  /With a cluster folder, set it in settings.yml instead, and run `kontikictl cluster deploy` .*/,
  /With a cluster folder, run `kontikictl cluster recover` instead/,
  /With a cluster folder, move its subfolder away, and run `kontikictl cluster add NAME=ADDRESS` instead of this/,
  // No client runs during a remedy.
  /Stop the clients, and run this command again if any has written meanwhile/,
  /Stop the clients, unless you already know that you keep the data of m\d(?:, m\d)*/,
  // In these cases, the sentence before has failed the test.
  /If it is damaged, do not choose it/,
  /If it exits, the end of its log says why, and `kontikictl verify DATA_DIR` checks its files/,
];

const FORCE = '--force-new-cluster';

/** Performs every step that applies. @throws Error if a step fails, or has a sentence that is not listed here */
export async function followRemedy(rig: Rig, remedy: readonly Step[], choices: Choices): Promise<void> {
  const { subject = 'm1' } = choices;
  const values: Record<string, string | undefined> = { ...choices.values };
  let step: Step;
  let isCommandPending = false;
  /** Of the latest command. */
  let output = '';
  let preview = '';
  let stopped: readonly string[] = [];

  async function run(name = subject): Promise<string> {
    const { dataDirectory, peerUrl } = rig.member(name);
    Object.assign(values, { DATA_DIR: dataDirectory, NAME: name, PEER_URL: peerUrl });
    const command = step.command ?? expect.unreachable(`"${step.text}" has no command`);
    const fill = (word: string): string => values[word] ?? expect.unreachable(`no value for ${word} in ${command}`);
    output = await rig.changeMembers(command.replace(/\b[A-Z_]{4,}\b(?!=)/g, fill));
    isCommandPending = false;
    return output;
  }

  async function runIf(isNeeded: boolean, name = subject): Promise<void> {
    if (isNeeded) await run(name);
    isCommandPending = false;
  }

  async function stopAll(): Promise<void> {
    stopped = rig.running;
    await Promise.all(stopped.map((name) => rig.member(name).stop()));
  }

  /** Restarts one member at a time, and changes only this flag. Without a value, the flag is removed. */
  async function restart(names: readonly string[], flag: string, value?: string): Promise<void> {
    for (const name of names) {
      const others = rig.flagsOf(name).filter((each) => each.split('=')[0] !== flag);
      await rig.member(name).stop();
      await rig.start([name], ...others, ...(value === undefined ? [] : [`${flag}=${value}`]));
    }
  }

  const actions: readonly Action[] = [
    ...COMMANDS.map((sentence): Action => [sentence, () => run()]),
    ...REMARKS.map((sentence): Action => [sentence, () => {}]),
    [
      // A member that has not published its name is called by its id.
      /Stop (?:(m\d)|[\da-f]{8,16}), copy its data directory, and start it again/,
      async (name = subject) => {
        await rig.member(name).stop();
        await run(name);
        rig.member(name).launch();
      },
    ],
    [
      /Preview the keys that only (?:m\d|that member) has \(\+\), and the values that differ \(!\)/,
      async () => {
        preview = await run();
      },
    ],
    [
      /Restart one member at a time with --audit-log-max-bytes=(\w+)/,
      (size) => restart(rig.running, '--audit-log-max-bytes', size),
    ],
    [/Remove those from the file/, () => choices.review?.(preview, join(rig.directory, step.invocation!.argv[3]!))],
    [
      /MEMBER_ID is the id that is listed with its peer URL, and never that of a kept server/,
      () => {
        const rows = output.split('\n').map((line) => line.split(', '));
        values['MEMBER_ID'] = rows.find((row) => row.includes(rig.member(subject).peerUrl))?.[0];
      },
    ],
    [
      /Stop (?:(m\d)|that server) so that nothing restarts it, and move its data directory aside if it has one/,
      async (name = subject) => {
        await rig.member(name).stop();
        await runIf(existsSync(rig.member(name).dataDirectory), name);
      },
    ],
    [
      /Remove it, if the member list has it/,
      () => runIf(!step.command!.includes('MEMBER_ID') || values['MEMBER_ID'] !== undefined),
    ],
    [
      /Add (?:(m\d)|that server) again, and start it with the settings that this prints/,
      async (name = subject) => {
        values['NEW_MEMBER_ID'] = rig.join(name, await run(name));
      },
    ],
    [
      /Stop all members so that nothing restarts them, and move the data directory of each aside/,
      async () => {
        await stopAll();
        for (const name of stopped) await run(name);
      },
    ],
    [/Bring the copy to the machine of (m\d), and restore it as the user that runs the member/, run],
    [/Start all members/, () => rig.start(stopped)],
    [/Start it again with its data/, () => rig.start([subject])],
    [
      /Start it on a new data directory, with((?: --\S+)+)/,
      (flags) => rig.member(subject).launch(flags.replaceAll('NAME', subject).trim().split(' ')),
    ],
    [
      /Stop all members, copy their data directories, and start (m\d) once with (--\S+)/,
      async (survivor, flag) => {
        await stopAll();
        for (const { dataDirectory } of stopped.map((name) => rig.member(name)))
          cpSync(dataDirectory, `${dataDirectory}.copy`, { recursive: true });
        await rig.start([survivor], flag);
      },
    ],
    [
      /Remove the setting from (?:(m\d), and|its flags, variables or configuration file, and only then) restart it/,
      (name = subject) => restart([name], FORCE),
    ],
    [
      /Remove force-new-cluster from the settings of every server that has it/,
      async () => {
        for (const name of rig.running) if (rig.flagsOf(name).includes(FORCE)) await restart([name], FORCE);
      },
    ],
    [/Restart one member at a time with a larger (--\S+-bytes)/, (flag) => restart(rig.running, flag, '100000000')],
    [
      /Start the members with (--\S+)=(\S+), unless a client compacts/,
      (flag, value) => restart(rig.running, flag, value),
    ],
    [
      /When all members are healthy, store the new peer URL of m\d/,
      async () => {
        for (const name of rig.running) await rig.member(name).ready();
        await run();
      },
    ],
  ];

  for (const planned of planRemedy(remedy, actions, choices)) {
    step = planned;
    isCommandPending = step.command !== undefined;
    await choices.beforeStep?.(step.text);
    for (const task of planned.tasks) await task();
    if (isCommandPending) throw new Error(`no sentence of "${step.text}" has run its command`);
  }
}
