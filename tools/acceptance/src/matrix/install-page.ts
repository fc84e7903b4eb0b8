import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';

/** How one package manager is used. */
export interface Usage {
  /** Installs all tarballs of the folder `vendor`. */
  readonly install: string;
  /** The words before the name of an installed program. */
  readonly exec: string;
  /** The words before the path of a script. */
  readonly node: string;
}

/** The commands of `docs/install.md` and `docs/reference/packages.md`, for a shell. */
export interface InstallPage {
  /** Fills the folder `vendor` from the git URL. */
  readonly pack: string;
  /** Installs the git URL with npm. */
  readonly direct: string;
  /** By the name in the first column. */
  readonly usages: ReadonlyMap<string, Usage>;
}

const ROW = /^\| (\w+) \| `(.+?)` \| `(.+?) kontikid` \| `(.+?) app\.js` \|$/gm;

/** Reads the page, with this checkout in place of the sample path. @throws Error if a command is missing */
export function readInstallPage(): InstallPage {
  const page = ['install.md', 'reference/packages.md']
    .map((file) => readFileSync(join(repositoryRoot, 'docs', file), 'utf8'))
    .join('');
  const [pack, direct] = [...page.matchAll(/```sh\n([\s\S]*?)```/g)].map(([, commands]) =>
    commands!.trim().replaceAll('/path/to/kontiki', `"${repositoryRoot}"`),
  );
  if (!pack || !direct) throw new Error('docs/install.md and docs/reference/packages.md each need an sh block');
  const rows = [...page.matchAll(ROW)];
  const usages = new Map(
    rows.map(([, name, install, exec, node]) => [name!, { install: install!, exec: exec!, node: node! }]),
  );
  return { pack, direct, usages };
}
