import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../workspace.mjs';

/** What the archive and the Debian package are made of. */
export interface Release {
  /** The folder with the executables and their licences. */
  readonly executables: string;
  readonly version: string;
  /** `amd64` or `arm64`. */
  readonly architecture: string;
  /** The text of each systemd unit, by its file name. */
  readonly units: ReadonlyMap<string, string>;
}

/** Takes the version and architecture from the server's executable, so that the names of the files are true. */
export function readRelease(executables: string): Release {
  const printed = execFileSync(join(executables, 'kontikid'), ['--version'], { encoding: 'utf8', env: {} });
  const [, version] = /^Kontiki Version: (\S+)/m.exec(printed) ?? [];
  const [, architecture] = /linux\/(amd64|arm64)$/m.exec(printed) ?? [];
  if (version === undefined || architecture === undefined) {
    throw new Error(`only kontikid for Linux on amd64 or arm64 can be packed, but this one prints:\n${printed}`);
  }
  const folder = join(root, 'deploy', 'systemd');
  const units = new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  return { executables, version, architecture, units };
}
