// The main script of an executable. It does not use Node's `useCodeCache`, which prints a warning whenever a V8 flag in
// NODE_OPTIONS, such as a heap limit, invalidates the cache.
const { getRawAsset } = require('node:sea');
const { Script } = require('node:vm');

/** @param {string} key */
const asset = (key) => Buffer.from(/** @type {ArrayBuffer} */ (getRawAsset(key)));

new Script(asset('program.js').toString('latin1'), {
  filename: 'kontiki.js',
  cachedData: asset('program.cache'),
}).runInThisContext()(require);
