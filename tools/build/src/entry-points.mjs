// @ts-check
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { isolatedDeclarationSync } from 'oxc-transform';
import { readManifest, root } from './workspace.mjs';

const COMMONJS = 'dist/commonjs';

/**
 * Completes the package in the current folder, so that ES modules and CommonJS programs can use it with any
 * `moduleResolution` of TypeScript. Each entry point gets
 *
 * - `dist/commonjs/NAME.d.ts`: its declarations, which TypeScript reads as CommonJS there, and those that they import
 * - `dist/commonjs/NAME.js`: loads the ES module, so both kinds of programs share its classes and its state
 * - `dist/NAME.d.ts`: declares the ES module, with the same names
 */
export function writeEntryPoints() {
  const { exports, dependencies, peerDependencies } = readManifest('.');
  const installed = { ...dependencies, ...peerDependencies };
  const declared = new Set();

  rmSync(COMMONJS, { recursive: true, force: true });
  write(`${COMMONJS}/package.json`, '{ "type": "commonjs" }\n');
  for (const { '@kontiki/source': source, require: commonjs, types, default: module } of Object.values(exports)) {
    // An entry point for the tools of this repository.
    if (module === undefined) continue;
    declare(source, posix.normalize(commonjs.types));
    write(commonjs.default, `module.exports = require('${specifier(commonjs.default, module)}');\n`);
    write(types, `export * from '${specifier(types, commonjs.default)}';\n`);
  }

  /**
   * Writes the declarations of a source and of all that they import. Bundled packages are not installed with this one,
   * so theirs go to `dist/commonjs/kontiki`.
   *
   * @param {string} source
   * @param {string} target
   */
  function declare(source, target) {
    if (declared.has(target)) return;
    declared.add(target);
    const text = declarationsOf(source).replace(/(from |import\(|^import )"([^"]+)"/gm, (all, start, name) => {
      if (name.startsWith('.')) {
        const stem = name.replace(/\.js$/, '');
        declare(join(dirname(source), `${stem}.ts`), posix.join(posix.dirname(target), `${stem}.d.ts`));
        return all;
      }
      const [, folder, entry] = /^@kontiki\/([^/]+)(.*)$/.exec(name) ?? [];
      if (folder === undefined || installed[`@kontiki/${folder}`] !== undefined) return all;
      const other = join(root, 'packages', folder);
      const file = readManifest(other).exports[`.${entry}`]['@kontiki/source'];
      const stem = `${COMMONJS}/kontiki/${folder}/${file.replace(/^\.\/src\/|\.ts$/g, '')}`;
      declare(join(other, file), `${stem}.d.ts`);
      return `${start}"${specifier(target, `${stem}.js`)}"`;
    });
    write(target, text);
  }
}

/**
 * Returns the declarations of a TypeScript file, without reading another file or checking types.
 *
 * @param {string} file
 * @returns {string}
 * @throws if an export does not state its type
 */
export function declarationsOf(file) {
  const { code, errors } = isolatedDeclarationSync(file, readFileSync(file, 'utf8'));
  if (errors.length > 0) throw new Error(errors.map(({ codeframe, message }) => codeframe ?? message).join('\n'));
  return code;
}

/**
 * How one file imports another.
 *
 * @param {string} from
 * @param {string} to
 */
function specifier(from, to) {
  const path = posix.relative(posix.dirname(from), to);
  return path.startsWith('.') ? path : `./${path}`;
}

/**
 * @param {string} file
 * @param {string} text
 */
function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
