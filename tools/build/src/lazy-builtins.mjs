// @ts-check
// Makes a bundle load each of Node's modules at its first use. Otherwise a command that needs no TLS would still wait
// for `node:tls`, `node:crypto` and `node:zlib`, because the client imports them.

const NAMESPACE = 'lazy-builtin';

/**
 * The CommonJS module that stands for one of Node's. The proxy is its prototype, because bundlers copy the own
 * properties of a CommonJS module when they import it.
 *
 * @param {string} name
 */
function standInFor(name) {
  return `let loaded;
    const get = (_, key) => (key === '__esModule' ? undefined : (loaded ??= process.getBuiltinModule('${name}'))[key]);
    module.exports = Object.create(new Proxy({}, { get }));`;
}

/** @type {import('rolldown').Plugin} */
export const lazyBuiltinsInRolldown = {
  name: NAMESPACE,
  resolveId: {
    filter: { id: /^node:/ },
    handler: (name) => ({ id: `\0${NAMESPACE}:${name}`, moduleSideEffects: false }),
  },
  load: {
    filter: { id: new RegExp(`^\\x00${NAMESPACE}:`) },
    handler: (id) => standInFor(id.slice(id.indexOf(':') + 1)),
  },
};

/**
 * Dependencies keep the real modules, because some copy or extend them.
 *
 * @type {import('esbuild').Plugin}
 */
export const lazyBuiltinsInEsbuild = {
  name: NAMESPACE,
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^node:/ }, ({ path, importer }) =>
      /[/\\]node_modules[/\\]/.test(importer) ? undefined : { path, namespace: NAMESPACE, sideEffects: false },
    );
    onLoad({ filter: /^node:/, namespace: NAMESPACE }, ({ path }) => ({ contents: standInFor(path) }));
  },
};
