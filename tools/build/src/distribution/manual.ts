import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../workspace.mjs';

const PAGE_OR_PICTURE = /\.(md|png|svg)$/;
/** A block or span of code, which has no links, or a relative link with its label and its path. */
const CODE_OR_LINK =
  /^ *```[\s\S]*?^ *```|`[^`]*`|\[((?:`[^`]*`|[^[\]`])*)\]\((?![a-z]+:|#)([^)#\s]+)(?:#[^)\s]*)?\)/gm;
/** Commands that prepare the test of a guide. Some destroy data, and `less` would show them. */
const TRIAL = /^<!-- trial:[\s\S]*?-->\n+/gm;

/**
 * The pages that the programs' messages refer to, the pages that those link to, and the monitoring files that the guides
 * install. A link to anything else, such as a source file, becomes its label and its path in the repository.
 *
 * @returns each file with its path in the repository
 */
export function manualFiles(): readonly (readonly [path: string, content: Uint8Array])[] {
  const below = (folder: string, pattern: RegExp): readonly string[] =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => pattern.test(name))
      .map((name) => `${folder}/${name}`);
  const paths = new Set(['README.md', ...below('docs', PAGE_OR_PICTURE), ...below('ops', /(?<!\.test)\.(yml|json)$/)]);
  const files: (readonly [string, Uint8Array])[] = [];
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const content = readFileSync(join(root, path));
    if (!path.endsWith('.md')) {
      files.push([path, content]);
      continue;
    }
    const visible = content.toString().replace(TRIAL, '');
    const page = visible.replace(CODE_OR_LINK, (text, label?: string, target?: string) => {
      if (target === undefined) return text;
      const linked = posix.join(posix.dirname(path), decodeURI(target)).replace(/\/$/, '');
      const file = PAGE_OR_PICTURE.test(linked) ? linked : `${linked}/README.md`;
      if (existsSync(join(root, file))) paths.add(file);
      const isIncluded = [...paths].some((each) => each === linked || each.startsWith(`${linked}/`));
      return isIncluded ? text : `${label} (\`${linked}\` in the repository)`;
    });
    files.push([path, Buffer.from(page)]);
  }
  return files;
}
