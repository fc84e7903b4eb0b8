import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';

export const ROOT: string = fileURLToPath(new URL('../../../..', import.meta.url));

export interface Bundle extends Disposable {
  readonly path: string;
}

/**
 * Bundles the worker with the sources of the product as they are now. That runs twice as fast as modules from a loader.
 * @param replaced  other contents for some files, by their paths from the root
 */
export async function bundleWorker(replaced: ReadonlyMap<string, string> = new Map()): Promise<Bundle> {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-sim-'));
  const path = join(directory, 'worker.mjs');
  const contentsOf = new Map([...replaced].map(([file, text]) => [join(ROOT, file), text]));
  const sources: Plugin = {
    name: 'sources',
    setup: ({ onLoad }) =>
      onLoad({ filter: new RegExp([...replaced.keys()].map((file) => basename(file)).join('|')) }, (file) =>
        contentsOf.has(file.path) ? { contents: contentsOf.get(file.path)!, loader: 'ts' } : undefined,
      ),
  };
  const dispose = (): void => rmSync(directory, { recursive: true, force: true });
  try {
    await build({
      entryPoints: [fileURLToPath(new URL('./worker-main.ts', import.meta.url))],
      outfile: path,
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node26',
      conditions: ['@kontiki/source'],
      // Some dependencies are CommonJS.
      banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
      plugins: replaced.size > 0 ? [sources] : [],
      logLevel: 'silent',
    });
  } catch (error) {
    dispose();
    throw error;
  }
  return { path, [Symbol.dispose]: dispose };
}
