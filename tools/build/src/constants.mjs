// @ts-check
// The constants that the npm packages and the executables are built with, as esbuild's option `define`.
import { join } from 'node:path';
import { buildId } from './build-id.mjs';
import { readManifest, root } from './workspace.mjs';

/** @returns {Record<string, string>} */
export function serverConstants() {
  return {
    KONTIKI_BUILD: JSON.stringify(buildId(['server', 'console'])),
    // Native additions of `ws`, which are not installed.
    'process.env.WS_NO_BUFFER_UTIL': '"1"',
    'process.env.WS_NO_UTF_8_VALIDATE': '"1"',
  };
}

/** @returns {Record<string, string>} */
export function ctlConstants() {
  const { version } = readManifest(join(root, 'apps', 'ctl'));
  return { KONTIKICTL_BUILD: JSON.stringify({ version, id: buildId(['ctl']) }) };
}
