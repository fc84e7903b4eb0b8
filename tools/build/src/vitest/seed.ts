/** Loaded before each test file: with `KONTIKI_SEED`, property tests use that seed instead of a new one. */
import process from 'node:process';

const seed = process.env['KONTIKI_SEED'];
if (seed !== undefined) {
  const { configureGlobal, readConfigureGlobal } = await import('fast-check');
  configureGlobal({ ...readConfigureGlobal(), seed: Number(seed) });
}
