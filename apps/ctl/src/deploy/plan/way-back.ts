/*
 * The way back from a restore is another restore, of the data that the first one has renamed aside.
 */
import { shellWord } from '@kontiki/diagnosis/shell';
import { BEFORE_RESTORE } from './data-directories.js';
import { byRecency, type MemberLog } from './model.js';
import type { RestoreRecord } from './progress.js';
import type { Situation, Target } from './situation.js';

export const DISCARDS = 'discards every write that the restored cluster has accepted';

/** The value of `--way-back`. */
export interface OldDataName {
  /** Of the restore that has replaced the data. It begins with its time. */
  readonly id: string;
  /** Hexadecimal. */
  readonly clusterId: string;
}

export interface WayBack {
  /** In the folder. */
  readonly file: string;
  readonly script: string;
  /** For the operator. */
  readonly lines: readonly string[];
}

/** The old data of one member. */
export interface OldData extends MemberLog {
  readonly name: string;
}

export function parseOldDataName(text: string): OldDataName | undefined {
  const [, id, clusterId] = /^(\w+)@([\da-f]+)$/.exec(text) ?? [];
  return id === undefined ? undefined : { id, clusterId: clusterId! };
}

export function wayBackFileOf(id: string): string {
  return `way-back-${id}.sh`;
}

/** @param kept  the members that get the restored data. @returns undefined if none of them has a readable log */
export function wayBackOf(
  { wanted, found, options }: Situation,
  kept: readonly Target[],
  { id, title }: Pick<RestoreRecord, 'id' | 'title'>,
): WayBack | undefined {
  const readable = kept.filter(({ facts }) => facts.data?.clusterId !== undefined);
  // After a restore that was given up, the members have data of several clusters.
  const groups = Map.groupBy(readable, ({ facts }) => facts.data!.clusterId!.toString(16));
  const [largest, ...others] = [...groups].sort(([, a], [, b]) => b.length - a.length);
  if (largest === undefined) return undefined;
  const revisions = largest[1].map(
    ({ service: { name } }) => `${name} had revision ${found.revisions?.get(name) ?? 'unknown'}`,
  );
  const alternatives = others.map(
    ([clusterId, members]) =>
      `# For the other data that ${members.map(({ service }) => service.name).join(', ')} had, write @${clusterId} below.\n`,
  );
  const user = options.sshUser ? ` --ssh-user ${shellWord(options.sshUser)}` : '';
  const file = wayBackFileOf(id);
  const script = `#!/bin/sh
# Returns to the data from before the restore of ${JSON.stringify(title)}.
# ${revisions.join(', ')}.
${alternatives.join('')}#
# THIS ${DISCARDS.toUpperCase()}. To see the plan first, add --dry-run.
# If the script is interrupted, run it again. It is deleted when the old data is back.
exec kontikictl cluster restore --way-back ${id}@${largest[0]} --replace-data${user} --dir "$(dirname "$0")" "$@"
`;
  const lines = [
    `The old data is kept beside the new one, in directories that end with ${BEFORE_RESTORE}${id}. To return to it, run:`,
    `  sh ${shellWord(`${wanted.path}/${file}`)}`,
  ];
  return { file, script, lines };
}

/**
 * Where the directory is that was at `path` when the restore `id` began. If that restore was given up before it had
 * renamed the directory, a later one may have done so.
 *
 * @param existing  the directories that restores have renamed aside
 */
export function oldPathOf(path: string, existing: readonly string[], id: string): string {
  const prefix = path + BEFORE_RESTORE;
  return existing.toSorted().find((each) => each.startsWith(prefix) && each >= prefix + id) ?? path;
}

/**
 * Takes the most recent log. If the logs of a majority are known, it has every acknowledged write.
 *
 * @returns undefined if none is usable
 */
export function chooseOldData<Data extends OldData>(
  all: readonly Data[],
): { readonly chosen: Data; readonly notes: readonly string[] } | undefined {
  const usable = all.filter(({ problem, term }) => problem === undefined && term !== undefined).sort(byRecency);
  const [chosen] = usable;
  if (chosen === undefined) return undefined;
  const { voters = [] } = chosen;
  const known = usable.filter(({ id }) => voters.includes(id!)).length;
  const notes = all.flatMap(({ name, problem }) =>
    problem ? `The old data of ${name} cannot be used: ${problem}` : [],
  );
  // A write is on a majority, so half of the voters suffice to include one of them.
  if (known < voters.length / 2)
    notes.push(
      `Only ${known} of ${voters.length} voters have the old data, so writes that reached only the others are missing`,
    );
  return { chosen, notes };
}
