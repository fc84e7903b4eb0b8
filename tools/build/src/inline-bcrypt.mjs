// @ts-check
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const READS_BCRYPT = "readFileSync(createRequire(import.meta.url).resolve('bcryptjs'), 'utf8')";

/**
 * Includes the source of bcryptjs, which runs in a worker thread, as text: a bundled program has no such file to read.
 *
 * @type {NonNullable<import('tsup').Options['esbuildPlugins']>[number]}
 */
export const inlineBcrypt = {
  name: 'inline-bcrypt',
  setup: ({ onLoad }) =>
    onLoad({ filter: /bcrypt-passwords\.ts$/ }, ({ path }) => {
      const [before, after] = readFileSync(path, 'utf8').split(READS_BCRYPT);
      if (after === undefined) throw new Error(`${path} does not contain ${READS_BCRYPT} any more`);
      const text = readFileSync(createRequire(path).resolve('bcryptjs'), 'utf8');
      return { contents: before + JSON.stringify(text) + after, loader: 'ts' };
    }),
};
