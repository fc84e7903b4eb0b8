// @ts-check
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { isolatedDeclarationSync } from 'oxc-transform';
import { FALLBACK, writeCommonJs } from './commonjs.mjs';
import { readManifest, root } from './workspace.mjs';

const COMMONJS = 'dist/commonjs';
/** Imports that need `@types/node`, which TypeScript 6 and later load only on request. */
const NEEDS_NODE_TYPES = /from "(node:|abstract-level")/;

/**
 * Completes the package in the current folder, so that ES modules and CommonJS programs can use it with any
 * `moduleResolution` of TypeScript. Each entry point gets
 *
 * - `dist/commonjs/NAME.d.ts`: its declarations, which TypeScript reads as CommonJS there, and those that they import
 * - `dist/commonjs/NAME.js`: loads the ES module, so both kinds of programs share its classes and its state
 * - `dist/NAME.d.ts`: declares the ES module, with the same names
 *
 * @param {{ hasFallback?: boolean }} options  whether to add a CommonJS copy, for loaders that reject the ES module
 */
export function writeEntryPoints({ hasFallback = false } = {}) {
  const { exports, dependencies, peerDependencies } = readManifest('.');
  const installed = { ...dependencies, ...peerDependencies };
  const declared = new Set();

  rmSync(COMMONJS, { recursive: true, force: true });
  write(`${COMMONJS}/package.json`, '{ "type": "commonjs" }\n');
  if (hasFallback) writeCommonJs(FALLBACK);
  for (const { '@kontiki/source': source, require: commonjs, types, default: module } of Object.values(exports)) {
    // An entry point for the tools of this repository.
    if (module === undefined) continue;
    declare(source, posix.normalize(commonjs.types));
    const load = `module.exports = require('${specifier(commonjs.default, module)}');`;
    const fallback = specifier(commonjs.default, posix.join(FALLBACK, posix.relative('dist', module)));
    write(commonjs.default, hasFallback ? withFallback(load, fallback) : `${load}\n`);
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
    write(target, NEEDS_NODE_TYPES.test(text) ? `/// <reference types="node" />\n${text}` : text);
  }
}

/**
 * The text of an entry point that uses the CommonJS copy only if the loader rejects ES modules. No export condition
 * identifies all loaders that accept them, and with the copy `import` and `require` would get different classes.
 *
 * @param {string} load  the statement that loads the ES module
 * @param {string} fallback  the specifier of the copy
 */
function withFallback(load, fallback) {
  return `try {
  ${load}
} catch (error) {
  // Some loaders, such as Jest's, cannot require an ES module.
  if (error.code !== 'ERR_REQUIRE_ESM' && error.name !== 'SyntaxError') throw error;
  // An indirect call, so that bundlers do not include a second copy.
  module.exports = Reflect.get(module, 'require').call(module, '${fallback}');
}
`;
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
