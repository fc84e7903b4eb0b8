import type { FileSystem } from '@kontiki/std';
import type { Checksum } from './format/frame.js';

/** Access to the files of one backend. */
export interface BackendLocation {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly checksum: Checksum;
}

export function pathIn({ directory }: BackendLocation, name: string): string {
  return `${directory}/${name}`;
}
