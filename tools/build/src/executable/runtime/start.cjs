// The main script of an executable. It does not use Node's `useCodeCache`, which prints a warning whenever a V8 flag in
// NODE_OPTIONS, such as a heap limit, invalidates the cache.
const { writeFileSync } = require('node:fs');
const { basename } = require('node:path');
const { getRawAsset } = require('node:sea');
const { Script } = require('node:vm');

// Node renames the process to `MainThread`, which hides it from `pgrep` and `start-stop-daemon`. Setting
// `process.title` would also erase the arguments that `ps` shows.
try {
  writeFileSync('/proc/self/comm', basename(process.argv0));
} catch {
  // A sandbox may have no writable /proc. The program works without its name.
}

/** @param {string} key */
const asset = (key) => Buffer.from(/** @type {ArrayBuffer} */ (getRawAsset(key)));

new Script(asset('program.js').toString('latin1'), {
  filename: 'kontiki.js',
  cachedData: asset('program.cache'),
}).runInThisContext()(require);
