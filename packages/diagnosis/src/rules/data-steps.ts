/*
 * Steps that copy, merge and replace data. A remedy takes them in that order: nothing is discarded before it is copied.
 */
import type { Cluster, Member } from '../clusters.js';
import { commandStep, ctlStep, doing, type Target } from '../command.js';
import type { Step } from '../finding.js';

export const DIFFERENT_DATA_GUIDE = 'docs/troubleshooting.md#members-hold-different-data';

/** For writes after the diagnosis, and for members that do not respond. */
const REVISION_MARGIN = 1_000_000_000;

/** A name with the time of the diagnosis, so that a later remedy replaces no file of an earlier one. */
export function datedName({ nowMs }: Cluster, name: string): string {
  return `${name.replace(/^-|[^\w-]/g, '_')}-${Math.floor(nowMs / 1000)}`;
}

/** Starts each step with a condition, so that none can be mistaken for an unconditional one. */
export function onlyIf(condition: string, words: string, steps: readonly Step[]): readonly Step[] {
  return steps.map((step) => ({
    ...step,
    condition,
    text: `Only if ${words}: ${step.text[0]!.toLowerCase()}${step.text.slice(1)}`,
  }));
}

export function snapshotStep(cluster: Cluster, target: Target, text = 'Save a snapshot'): Step {
  const flags = cluster.hasLeader && !cluster.health.isQuorumLost ? [] : ['--consistency=s'];
  return ctlStep(text, target, ['snapshot', 'save', `${datedName(cluster, 'snapshot')}.db`, ...flags]);
}

/** Whether it is known that no key was ever written to this member's data. */
export function isBlank({ server }: Member): boolean {
  return server?.keys === 0 && server.revision !== undefined && server.revision <= 1;
}

export interface Copy {
  readonly member: Member;
  readonly steps: readonly Step[];
  /** The path that `snapshot restore` reads. */
  readonly database: string;
  /** The file with its keys; `undefined` if the member serves no reads. */
  readonly exported: string | undefined;
}

/** Copies a member's data: through its API if that works, and else from its disk. @param name  unique in the remedy */
export function copyOf(cluster: Cluster, member: Member, name: string = member.id): Copy {
  const { label, server, isLearner, trouble } = member;
  const base = datedName(cluster, name);
  if (server?.hasLeader && server.waitingState === undefined && !isLearner && !trouble.includes('corruption')) {
    const [database, exported] = [`${base}.db`, `${base}.json`];
    const steps = [
      ctlStep(`Save a snapshot of ${label}`, server, ['snapshot', 'save', database]),
      ctlStep(`Export the keys of ${label}`, server, ['kv', 'export', ''], exported),
    ];
    return { member, steps, database, exported };
  }
  const database = `${base}.copy/member/snap/${server?.kontikiVersion === '' ? 'db' : 'kontiki-db'}`;
  const steps = [
    doing(
      'copy-directory',
      commandStep(`Stop ${label}, copy its data directory, and start it again`, {
        argv: ['cp', '-a', 'DATA_DIR/.', `${base}.copy`],
      }),
      { member: label },
    ),
    ctlStep('Check that copy. If it is damaged, do not choose it', undefined, ['snapshot', 'status', database]),
  ];
  return { member, steps, database, exported: undefined };
}

/** Shows the keys of a copy that the kept cluster lacks, and adds them. Existing and leased keys are never written. */
export function mergeSteps({ member, exported }: Copy, kept: Target): readonly Step[] {
  if (isBlank(member)) return [];
  if (exported === undefined) {
    return [
      doing('keep-copy', `Keep the copy of ${member.label}. The guide shows how to list and recover its keys`, {
        member: member.label,
      }),
    ];
  }
  return importSteps(exported, member.label, kept);
}

/** Previews and adds the keys of an exported file that the kept cluster lacks. */
export function importSteps(file: string, source: string, kept: Target): readonly Step[] {
  const args = ['kv', 'import', file, '--skip-existing', '--skip-leased'];
  return [
    doing(
      'preview',
      ctlStep(`Preview the keys that only ${source} has (+), and the values that differ (!)`, kept, [
        ...args,
        '--dry-run',
      ]),
    ),
    doing(
      'import',
      ctlStep(
        'Keys marked + may have been deleted on purpose. Remove those from the file. Run this only if you want all that remain',
        kept,
        args,
      ),
    ),
  ];
}

function moveAsideStep(cluster: Cluster, text: string): Step {
  return commandStep(text, { argv: ['mv', 'DATA_DIR', `DATA_DIR.${datedName(cluster, 'old')}`] });
}

const WITH_FOLDER =
  'With a cluster folder, move its subfolder away, and run `kontikictl cluster add NAME=ADDRESS` instead of this';

/** Replaces a member by an empty one, which receives the data of `kept`. One without an id was removed already. */
export function replaceSteps(
  cluster: Cluster,
  { id, name, label, peerUrls }: Pick<Member, 'name' | 'label' | 'peerUrls'> & { readonly id?: string },
  kept: Target,
): readonly Step[] {
  const add = ['member', 'add', name || 'NAME', '--learner', `--peer-urls=${peerUrls.join() || 'PEER_URL'}`];
  return [
    doing(
      'move-aside',
      moveAsideStep(
        cluster,
        `Stop ${label} so that nothing restarts it, and move its data directory aside if it has one`,
      ),
      { member: label },
    ),
    ...(id === undefined
      ? []
      : [
          doing('remove', ctlStep('Remove it, if the member list has it', kept, ['member', 'remove', id]), {
            member: label,
          }),
        ]),
    doing(
      'add',
      ctlStep(`Add ${label} again, and start it with the settings that this prints. ${WITH_FOLDER}`, kept, add),
      { member: label },
    ),
    ctlStep('Promote it when it has caught up', kept, ['member', 'promote', 'NEW_MEMBER_ID']),
  ];
}

/** Gives all members the data of one copy. The new token keeps out a member that was forgotten. */
export function restoreSteps(cluster: Cluster, database: string): readonly Step[] {
  const voters = cluster.members.filter(({ isLearner }) => !isLearner);
  const isKnown = voters.every(({ name, peerUrls }) => name !== '' && peerUrls.length > 0);
  const list = voters.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join();
  // Clients may have seen the revisions of any member, and those may have been bumped before.
  const highestRevision = Math.max(0, ...cluster.running.map(({ server }) => server.revision ?? 0));
  const restore = (whose: string, name: string, peerUrls: string): Step =>
    doing(
      'restore',
      ctlStep(`Bring the copy to the machine of ${whose}, and restore it as the user that runs the member`, undefined, [
        ...['snapshot', 'restore', database, '--data-dir=DATA_DIR', `--name=${name}`],
        `--initial-advertise-peer-urls=${peerUrls}`,
        `--initial-cluster=${isKnown ? list : 'INITIAL_CLUSTER'}`,
        `--initial-cluster-token=${datedName(cluster, 'restored')}`,
        // A database from a data directory has no hash at its end.
        ...(database.endsWith('.db') ? [] : ['--skip-hash-check']),
        ...[`--bump-revision=${highestRevision + REVISION_MARGIN}`, '--mark-compacted'],
      ]),
      { member: whose },
    );
  return [
    doing(
      'move-all-aside',
      moveAsideStep(
        cluster,
        'Stop all members so that nothing restarts them, and move the data directory of each aside',
      ),
    ),
    ...(isKnown
      ? voters.map(({ name, peerUrls }) => restore(name, name, peerUrls.join()))
      : [restore('each member', 'NAME', 'PEER_URL')]),
    doing(
      'start-all',
      `Start all members${voters.length < cluster.members.length ? ' that vote, and add the learners again' : ''}`,
    ),
    ctlStep('Clear any alarm that was restored with the copy', voters.find(({ server }) => server)?.server, [
      'alarm',
      'disarm',
    ]),
  ];
}
