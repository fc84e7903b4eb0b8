// @ts-check
// How the files of a package on the registry differ from those in the repository.

/** The line with which a README explains the installation from a checkout. */
const CHECKOUT_NOTE = /^It is not on the npm registry yet, .*\n+/gm;
/** An argument of `npm install` that names tarballs, such as `CHECKOUT/dist/packages/kontiki-{wal,std}-*.tgz`. */
const TARBALLS = /CHECKOUT\/dist\/packages\/(kontiki(?:ctl)?)(?:-\{?([a-z,]+)\}?)?-(?:\[0-9\])?\*\.tgz/g;
const CHECKOUT_WORDS = /on\s+the\s+(?:npm\s+)?registry|dist\/packages/;

/** The server's build wraps long strings at any character, with a backslash. */
const OWN_SCOPE = new RegExp([...'@kontiki/'].join(String.raw`(?:\\\n)?`), 'g');

/** Where a page means an unscoped package. Elsewhere these words name a program, a user or a stored format. */
const UNSCOPED_NAMES = [
  /(?<=^# )kontiki(?:ctl)?$/gm,
  /(?<=\bnpm install (?:[^\s`]+ )*)kontiki(?:ctl)?(?![\w-])/g,
  /(?<=from '|require\('|node_modules\/|install `|externals: \{ '|'commonjs |--external:)kontiki(?![\w-])/g,
  /(?<=`)kontiki(?=\/(?:testing|offline)`)/g,
];

/**
 * @param {unknown} scope  the field `publishScope` of the root's manifest
 * @throws {Error} if it is set, but not to a scope
 */
export function checkScope(scope) {
  if (scope === undefined || (typeof scope === 'string' && /^@[a-z\d][a-z\d._-]*$/.test(scope))) return;
  throw new Error(`publishScope in package.json is ${JSON.stringify(scope)}: set a lower-case scope, such as "@acme"`);
}

/**
 * Returns a file as it is published.
 *
 * @param {string} path  in the tarball, such as `package/README.md`
 * @param {string} text
 * @param {string} [scope]  for all packages, such as `@acme`; by default they keep their names
 * @returns {string}
 * @throws {Error} if a page would still say that the package is not on the registry
 */
export function publishedText(path, text, scope) {
  const published = path.endsWith('.md') ? withoutCheckoutNotes(path, text) : text;
  if (scope === undefined) return published;
  return withScopedPrograms(path, published, scope).replace(OWN_SCOPE, `${scope}/`);
}

/**
 * @param {string} path
 * @param {string} page
 */
function withoutCheckoutNotes(path, page) {
  const text = page
    .replace(CHECKOUT_NOTE, '')
    .replace(
      TARBALLS,
      (_, program, libraries) => libraries?.replace(/[a-z]+/g, '@kontiki/$&').replaceAll(',', ' ') ?? program,
    );
  const [words] = CHECKOUT_WORDS.exec(text) ?? [];
  if (words === undefined) return text;
  throw new Error(`${path} would be published with "${words}": word this note as the other READMEs do`);
}

/**
 * Puts `kontiki` and `kontikictl` into the scope. No code imports these two, so code stays as it is.
 *
 * @param {string} path
 * @param {string} text
 * @param {string} scope
 */
function withScopedPrograms(path, text, scope) {
  if (path.endsWith('.md')) return UNSCOPED_NAMES.reduce((page, name) => page.replace(name, `${scope}/$&`), text);
  if (path !== 'package/package.json') return text;
  // Renamed, this export condition could be one that the scope's owner uses, and the sources are not published.
  const manifest = JSON.parse(text, (key, value) => (key === '@kontiki/source' ? undefined : value));
  return `${JSON.stringify({ ...manifest, name: manifest.name.replace(/^(?!@)/, `${scope}/`) }, undefined, 2)}\n`;
}
