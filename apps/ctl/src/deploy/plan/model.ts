/*
 * What the folder wants on each machine, and what a command has found there.
 */
import { createHash } from 'node:crypto';
import type { Chain } from '../../certificates/chain.js';
import type { MemberUrls } from '../../formats/member-address.js';

export const MEMBER_HOME = '/var/lib/kontiki';
export const BACKUP_HOME = '/etc/kontiki/backup';
export const BACKUP_VARIABLES = '/etc/default/kontiki-backup';
export const UNITS = { member: 'kontikid', backup: 'kontiki-backup' } as const;

/** A member or the backup, as the folder describes it. */
export interface Service {
  readonly role: keyof typeof UNITS;
  readonly name: string;
  /** The destination for `ssh`. */
  readonly machine: string;
  /** Where its certificates are on the machine, and in the folder. */
  readonly directory: string;
  readonly source: string;
  /** Contents by their paths on the machine. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** The folder's config.yml, before settings.yml is written into it. */
  readonly storedConfig?: string;
  /** The hash of ca.crt and the certificate together, as `cert auto-renew` has copied them last. */
  readonly renewedHash?: string | undefined;
  /** A member's data directory, or a backup's directory. */
  readonly dataDirectory?: string | undefined;
  readonly walDirectory?: string;
  /** The address of the backup's metrics. */
  readonly metrics?: string;
}

export interface Wanted {
  /** Of the folder. */
  readonly path: string;
  /** All members of the folder, including those that have no subfolder and so no service. */
  readonly members: readonly MemberUrls[];
  readonly services: readonly Service[];
  /** The user of the backup's certificate. Absent if there is no backup, or the folder lacks that certificate. */
  readonly backupUser?: string | undefined;
  /** Every CA that the folder has had. */
  readonly authorities: Chain;
  /** The ids of the deployments that the folder knows. */
  readonly deployments: readonly string[];
  /** A command line about the folder. */
  command(words: string): string;
}

/** What a machine remembers about one service. It is not on the data disk, so it outlasts the loss of that disk. */
export interface DeployRecord {
  readonly deployment: string;
  /** `copied`: nothing has been started. `founding`: the cluster may be running, and has no authentication yet. */
  readonly stage: 'copied' | 'founding' | 'founded';
  /** The hashes that each file may have: two while it is being replaced. */
  readonly files: Readonly<Record<string, readonly string[]>>;
  /** Where the backup was last started. */
  readonly destination?: string | undefined;
  /** Present until the service is known to work with its files and programs. */
  readonly pending?: Pending | undefined;
}

export interface Pending {
  /** The process that has the old settings. Once another one runs, no restart is needed. Default: any. */
  readonly invocation?: string;
  /** The config.yml to put back if the restart fails. */
  readonly previousConfig?: string | undefined;
  /** The same for the backup's variables, and the destination that they name. */
  readonly previousBackup?: { readonly variables: string; readonly destination?: string | undefined } | undefined;
  /** The backup has never run here, so nobody can have stopped it. */
  readonly isFirstStart?: boolean;
}

export interface UnitState {
  /** `crashed`: its process has exited, and systemd is about to start another one. */
  readonly state: 'active' | 'starting' | 'crashed' | 'stopped';
  /** Differs for each process that systemd starts. */
  readonly invocation: string;
  /** Whether it starts when the machine boots. */
  readonly isEnabled: boolean;
  /** What the process has told systemd last, such as `waiting for a quorum`. */
  readonly status?: string;
}

/** The file of `--package`, as one machine sees it. */
export interface PackageFacts {
  readonly name: string;
  readonly version: string;
  readonly architecture: string;
  readonly machineArchitecture: string;
  /** Empty if there is none. */
  readonly installedVersion: string;
  readonly change: 'none' | 'install' | 'downgrade';
  /** Programs and units that would be used instead of the package's. */
  readonly shadows: readonly string[];
}

/** What a machine has of one service. */
export interface Facts extends UnitState {
  /** Those of the service's files that exist. */
  readonly hashes: ReadonlyMap<string, string>;
  /** The contents of config.yml, the certificates and the backup's variables. */
  readonly texts: ReadonlyMap<string, string>;
  readonly record?: DeployRecord | undefined;
  /** The program, unit or user that the machine lacks. */
  readonly missing: readonly string[];
  readonly package?: PackageFacts | undefined;
  /** The configuration file that kontikid.service reads; empty if it has none. */
  readonly configFile: string;
  /** Absent if the member has no data. The ids are absent if its log cannot be read. */
  readonly data?: { readonly clusterId?: bigint; readonly nodeId?: bigint } | undefined;
  /** All data directories in the members' usual place. */
  readonly dataDirectories: readonly string[];
  /** The file system of `dataDirectory`. */
  readonly device: string;
  /** Of a running backup: the room in its directory, and the age of its newest restore point. */
  readonly freeBytes?: number | undefined;
  readonly lagSeconds?: number | undefined;
}

/** What the metrics of a running member show, such as how much of its limits it uses. */
export interface Usage {
  readonly quota: { readonly usedBytes: number; readonly limitBytes: number };
  readonly memory: { readonly usedBytes: number; readonly limitBytes: number };
  /** The types of the cluster's active alarms. */
  readonly alarms: readonly string[];
  readonly hasLeader: boolean;
  readonly isLearner: boolean;
  /** Whether it was restored alone, and refuses clients because members of another cluster call it. */
  readonly hasRival: boolean;
  readonly revision: number | undefined;
  readonly committedIndex: number | undefined;
  readonly isEtcd?: boolean;
}

/** What a cluster that has a quorum says about itself. */
export interface ClusterFacts {
  readonly id: bigint;
  readonly leader: bigint;
  readonly members: readonly {
    readonly id: bigint;
    /** Empty until it has started. */
    readonly name?: string;
    readonly peerUrls: readonly string[];
    readonly hasStarted: boolean;
    readonly isLearner: boolean;
  }[];
  readonly isAuthEnabled: boolean;
  readonly users: readonly string[];
}

export interface DataDirectory {
  /** Without links. */
  readonly path: string;
  readonly usedBytes: number;
  /** Beside it. */
  readonly freeBytes: number;
  /** `staged`: the restored directory is beside it. */
  readonly properties: ReadonlySet<
    'no-parent' | 'broken-link' | 'staged' | 'mount-point' | 'inner-mount' | 'other-owner'
  >;
}

/** The end of a member's log. A member that runs tells only its committed index, and may tell nothing. */
export interface MemberLog {
  /** These two are hexadecimal. */
  readonly id?: string;
  readonly clusterId?: string;
  readonly index?: number | undefined;
  readonly term?: number;
  readonly appliedIndex?: number;
  /** Of the log and the database. */
  readonly bytes?: number;
  /** Hexadecimal ids. */
  readonly voters?: readonly string[];
  /** Why the member cannot continue with its data. */
  readonly problem?: string | undefined;
  /** Whether a peer has told it of its removal, so that only a force starts it. */
  readonly isMarkedRemoved?: boolean;
  /** Whether the machine's programs are of a release without `cluster recover`. */
  readonly isOld?: boolean;
}

/** The cluster that has written a snapshot, or the newest snapshot of a backup. */
export interface Writer {
  readonly peerUrls: readonly string[];
  /** As in the id of a deployment; empty if it is unknown. */
  readonly time: string;
  /** Present if the data is where the folder's backup writes. */
  readonly destination?: string | undefined;
  /** Whether it is encrypted for a recipient of the folder. */
  readonly isForRecipient: boolean;
}

/** The highest revision in a backup, and the last one of the history that it has recorded last; or why they are unknown. */
export type BackupRevisions =
  { readonly highest: number; readonly latest: number } | { readonly highest?: number; readonly problem: string };

export interface Found {
  /** By the name of the service. Those on unreachable machines are missing. */
  readonly facts: ReadonlyMap<string, Facts>;
  /** The names of the members that are ready. */
  readonly ready: ReadonlySet<string>;
  readonly cluster?: ClusterFacts | undefined;
  /** This and the next three are by the name of the member. Each command gathers only what it needs. */
  readonly usage?: ReadonlyMap<string, Usage>;
  readonly directories?: ReadonlyMap<string, readonly DataDirectory[]>;
  /** Of the members that could tell theirs. */
  readonly revisions?: ReadonlyMap<string, number>;
  readonly logs?: ReadonlyMap<string, MemberLog>;
  /** Of the members that the command cannot stop, the addresses that accept connections. */
  readonly openUrls?: ReadonlySet<string>;
  readonly writer?: Writer | undefined;
  /** Absent if the cluster has no backup. */
  readonly backupRevisions?: BackupRevisions | undefined;
}

export interface DeployOptions {
  /** Copy to these services, and start nothing. */
  readonly filesOnly?: readonly string[] | undefined;
  /** Stopped services that are to be started. */
  readonly start?: readonly string[];
  readonly allowsDowntime?: boolean;
  readonly allowsDowngrade?: boolean;
  readonly overwrites?: boolean;
  /** For the commands that a refusal prints. */
  readonly sshUser?: string;
}

/** Sorts the most recent log first: by term, and then by index. */
export function byRecency(a: MemberLog, b: MemberLog): number {
  return (b.term ?? 0) - (a.term ?? 0) || (b.index ?? 0) - (a.index ?? 0);
}

export function hashOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

export function configPathOf({ directory }: Service): string {
  return `${directory}/config.yml`;
}

/** A member's config.yml with the shared settings; empty for the backup. */
export function configOf(service: Service): string {
  return service.files.get(configPathOf(service))?.toString() ?? '';
}

export function withConfig(service: Service, config: string): Service {
  return { ...service, files: new Map([...service.files, [configPathOf(service), Buffer.from(config)]]) };
}

/** The client URLs in the backup's variables. */
export function endpointsIn(variables = ''): readonly string[] {
  return (/^ETCDCTL_ENDPOINTS="?([^"\n]*)/m.exec(variables)?.[1] ?? '').split(',').filter((url) => URL.canParse(url));
}

/** Whether the unit is stopped, and stays so after a reboot. */
export function isSwitchedOff({ state, isEnabled }: UnitState): boolean {
  return state === 'stopped' && !isEnabled;
}
