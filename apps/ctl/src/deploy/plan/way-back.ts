/*
 * The script with which an operator returns to the data that a restore has replaced.
 */
import { shellWord } from '@kontiki/diagnosis/shell';
import { BEFORE_RESTORE, DISCARDED, STAGED } from './data-directories.js';
import { UNITS } from './model.js';
import type { RestoreRecord } from './progress.js';
import type { Situation, Target } from './situation.js';

export const DISCARDS = 'discards every write that the restored cluster has accepted';

export interface WayBack {
  /** In the folder. */
  readonly file: string;
  readonly script: string;
  /** For the operator. */
  readonly lines: readonly string[];
}

/** @param kept  the members that get the restored data. @returns undefined if none of them has data */
export function wayBackOf(
  { wanted, found, options }: Situation,
  kept: readonly Target[],
  { id, title, dropped }: Pick<RestoreRecord, 'id' | 'title' | 'dropped'>,
): WayBack | undefined {
  const old = kept.filter(({ facts }) => facts.data !== undefined);
  if (old.length === 0) return undefined;
  const login = options.sshUser ? `${options.sshUser}@` : '';
  const asRoot = ({ service }: Target, script: string): string =>
    `ssh -t ${shellWord(login + service.machine)} ${shellWord(`sudo sh -ec ${shellWord(script)}`)}`;
  const eachPath = (
    targets: readonly Target[],
    commands: (path: string, aside: string, staged: string, discarded: string) => string,
  ): string[] =>
    targets.map((target) => {
      const ofPaths = found.directories!.get(target.service.name)!.map(({ path }) => {
        const named = (suffix: string): string => shellWord(path + suffix + id);
        return commands(shellWord(path), named(BEFORE_RESTORE), named(STAGED), named(DISCARDED));
      });
      return asRoot(target, ofPaths.join('; '));
    });
  const empty = kept.filter((target) => !old.includes(target));
  const names = [...old.map(({ service }) => service), ...wanted.services.filter(({ role }) => role === 'backup')].map(
    ({ name }) => name,
  );
  const user = options.sshUser ? ` --ssh-user ${shellWord(options.sshUser)}` : '';
  const hasQuorum = old.length > wanted.members.length / 2;
  const say = (text: string): string => `echo ${shellWord(text)}`;
  const [sync, remove] = ['cluster sync', 'cluster remove NAME'].map((words) => wanted.command(words));
  const deploy = `cluster deploy --start ${names.join()}${user}`;
  const start = [
    ...(dropped.length === 0
      ? []
      : [
          say(
            `The old cluster still lists ${dropped.join(', ')}: afterwards run \`${sync}\`, and \`${remove}\` for each.`,
          ),
        ]),
    say(`The old data is back. What remains is: ${wanted.command(deploy)}`),
    `kontikictl ${deploy} --dir .`,
  ];
  const recover = `The old data is back, but too few members have it, so nothing runs. Now run \`${wanted.command('cluster recover')}\`.`;
  const revisions = old.map(
    ({ service: { name } }) => `${name} had revision ${found.revisions?.get(name) ?? 'unknown'}`,
  );
  const file = `way-back-${id}.sh`;
  const script = `#!/bin/sh
# Returns to the data from before the restore of ${JSON.stringify(title)}.
# ${revisions.join(', ')}.
#
# THIS ${DISCARDS.toUpperCase()}.
# That data is kept on the machines, in directories that end with ${DISCARDED}${id}.
# If the script is interrupted, run it again. It deletes itself when the old data is back.
set -e
cd "$(dirname "$0")"
if [ -e restore.json ] || [ -e recover.json ]; then ${say('First give up the unfinished restore or recovery, with --give-up.')}; exit 1; fi
${[
  '\n# Nothing is stopped unless all machines still have their old data.',
  ...eachPath(
    old,
    (_, aside, staged, discarded) =>
      `[ -e ${aside} ] || [ -e ${staged} ] || [ -e ${discarded} ] || { echo ${aside} is gone, so there is no way back.; exit 1; }`,
  ),
  '',
  ...kept.map((target) => asRoot(target, `systemctl disable --now ${UNITS.member}`)),
  ...eachPath(
    old,
    (path, aside, _, discarded) =>
      `if [ -e ${aside} ]; then [ ! -e ${path} ] || mv -T ${path} ${discarded}; mv -T ${aside} ${path}; sync; fi`,
  ),
  // These members had no data, and the restored data would be that of another cluster.
  ...eachPath(
    empty,
    (path, _, __, discarded) =>
      `if [ -e ${path} ] && [ ! -e ${discarded} ]; then mv -T ${path} ${discarded}; install -d -m 700 -o kontiki -g kontiki ${path}; fi`,
  ),
  `rm ${file}`,
  say('The revision is lower again, so restart all clients that watch or cache keys.'),
  ...(hasQuorum ? start : [say(recover), 'exit 1']),
].join('\n')}
`;
  const lines = [
    `The old data is kept beside the new one, in directories that end with ${BEFORE_RESTORE}${id}. To return to it, run:`,
    `  sh ${shellWord(`${wanted.path}/${file}`)}`,
  ];
  return { file, script, lines };
}
