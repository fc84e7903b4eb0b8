/*
 * Fetches the data that an earlier restore has replaced, from the member that had the most recent log.
 */
import { join } from 'node:path';
import { BEFORE_RESTORE, lackOfSpace } from '../plan/data-directories.js';
import type { Service } from '../plan/model.js';
import { chooseOldData, type OldData, type OldDataName } from '../plan/way-back.js';
import { readLog } from '../remote/member-data.js';
import { fetchOldData, findOldData } from '../remote/old-data.js';
import type { RemoteShell } from '../remote/remote-shell.js';
import { refusalError } from './perform.js';
import type { SourceOptions } from './restored-data.js';
import { askEach } from './survey.js';

export interface FetchedData {
  /** On this machine. It has no checksum. */
  readonly file: string;
  /** Where it is from. */
  readonly place: string;
  readonly notes: readonly string[];
}

/** Changes no data. @throws Error if no member has that data in a sound state */
export async function fetchWayBack(name: OldDataName, options: SourceOptions): Promise<FetchedData> {
  const { site, before, work, signal } = options;
  const members = before.members.map(({ service }) => service);
  const found = await askEach(site, members, (shell, service) => readOldData(shell, service, name, options));
  const all = [...found.values()];
  const running = all.filter(({ isInUse }) => isInUse).map((each) => each.name);
  if (running.length > 0) {
    const deploy = before.wanted.command(`cluster deploy --start ${members.map((each) => each.name).join()}`);
    throw refusalError([
      `The old data is still in use on ${running.join(', ')}. If the restore has replaced no member's data, run \`${deploy}\`. Otherwise first run \`systemctl disable --now kontikid\` there`,
    ]);
  }
  const { chosen, notes = [] } = chooseOldData(all) ?? {};
  if (chosen === undefined) {
    throw refusalError([
      ...all.map((each) => `The old data of ${each.name} cannot be used: ${each.problem}`),
      `No member has usable data in a directory that ends with ${BEFORE_RESTORE}${name.id}, so there is no way back. Restore a point of the backup with --at`,
    ]);
  }
  const { old, index, appliedIndex, bytes } = chosen;
  const directories = before.found.directories!.get(old.name)!;
  const replays = index! > appliedIndex!;
  // The restored member may be serving from the same disk.
  const space = lackOfSpace(directories.slice(0, 1), [(replays ? 2 : 1) * bytes!]);
  if (space !== undefined) throw refusalError([`${old.name} on ${old.machine} ${space}`]);
  const file = join(work, 'old.db');
  const how = { beside: directories[0]!.path, replayedIndex: replays ? index : undefined, file, signal };
  await fetchOldData(site.shells.get(old.machine)!, old, how);
  return { file, place: `${old.machine}:${old.dataDirectory}`, notes };
}

async function readOldData(
  shell: RemoteShell,
  service: Service,
  { id, clusterId }: OldDataName,
  { before: { found } }: SourceOptions,
): Promise<(OldData & { readonly old: Service; readonly isInUse?: boolean }) | undefined> {
  const { name } = service;
  const paths = found.directories!.get(name)!.map(({ path }) => path);
  const old = await findOldData(shell, service, { paths, id });
  if (old === undefined) return undefined;
  if (old.dataDirectory === paths[0]) {
    const { data, state } = found.facts.get(name)!;
    if (data?.clusterId?.toString(16) !== clusterId) return undefined;
    if (state !== 'stopped') return { name, old, isInUse: true };
  }
  const log = await readLog(shell, old, { state: 'stopped' });
  if (log.isOld) {
    const problem = 'the release on its machine cannot read it. First run `kontikictl cluster deploy` with --package';
    return { name, old, problem };
  }
  return (log.clusterId ?? clusterId) === clusterId ? { ...log, name, old } : undefined;
}
