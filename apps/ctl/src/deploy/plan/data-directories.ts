/*
 * The directories that hold a member's data, and the names under which commands keep copies beside them.
 */
import { posix } from 'node:path';
import { humanBytes } from '../../formats/human-bytes.js';
import { type DataDirectory, MEMBER_HOME, type Service } from './model.js';

/** Each of these follows the path of a directory, and is followed by the id of the run. */
export const STAGED = '.restoring-';
export const BEFORE_RESTORE = '.before-restore-';
export const REMOVED = '.removed-';
const DISCARDED = '.discarded-';
/** This one is followed by the term and the index at which the log ends. */
export const BEFORE_RECOVERY = '.before-recovery-';

/** A member's start allocates its log. */
const SPARE_BYTES = 256 * 2 ** 20;

function isInside(path: string, directory: string): boolean {
  return `${path}/`.startsWith(posix.join(directory, '/'));
}

/** The data directory, and the directory of the log if it is outside. */
export function dataPathsOf({ dataDirectory, walDirectory }: Service): readonly string[] {
  return isInside(walDirectory!, dataDirectory!) ? [dataDirectory!] : [dataDirectory!, walDirectory!];
}

/** Whether it is a copy that no member uses. The ways back of 0.7.0 and 0.6.0 leave the last two forms. */
export function isSetAside(path: string): boolean {
  return [STAGED, BEFORE_RESTORE, BEFORE_RECOVERY, REMOVED, DISCARDED, '.~'].some((suffix) =>
    posix.basename(path).includes(suffix),
  );
}

/** @returns why one of the directories cannot be renamed, with the remedy */
export function obstacleToRenaming(service: Service, directories: readonly DataDirectory[]): string | undefined {
  for (const { path, properties } of directories) {
    const others = [service.directory, ...directories.map((each) => each.path).filter((each) => each !== path)];
    if (properties.has('mount-point') || others.some((other) => isInside(other, path))) {
      const cause = properties.has('mount-point') ? 'is a mount point' : 'contains other files of the member';
      return `${path} ${cause}, and cannot be renamed. Stop the member, move its data into a subdirectory, and name that in ${service.source}/config.yml`;
    }
    // After a reboot, that disk would be mounted over the new data.
    if (properties.has('inner-mount')) {
      return `a disk is mounted inside ${path}, so it cannot be renamed. Stop the member, mount that disk elsewhere, and move its files back or into a subdirectory that ${service.source}/config.yml names as wal-dir`;
    }
    if (properties.has('broken-link') || (properties.has('no-parent') && posix.dirname(path) !== MEMBER_HOME)) {
      return `the place of ${path} is missing. Mount its disk, or create that directory for the user kontiki`;
    }
    if (properties.has('other-owner')) {
      return `${path} does not belong to the user kontiki. If it is the member's data, change its owner`;
    }
  }
  return undefined;
}

/** @param bytes  what is added beside each directory. @returns a sentence if there is no room for that */
export function lackOfSpace(directories: readonly DataDirectory[], bytes: readonly number[]): string | undefined {
  for (const [i, { path, freeBytes }] of directories.entries()) {
    const neededBytes = bytes[i]! + SPARE_BYTES;
    if (freeBytes < neededBytes)
      return `needs ${humanBytes(neededBytes)} beside ${path}, and has ${humanBytes(freeBytes)}. Free some space`;
  }
  return undefined;
}
