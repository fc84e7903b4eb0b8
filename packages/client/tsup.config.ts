import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { bundled, preset, writeEntryPoints } from '@kontiki-tools/build/tsup';
import { transformSync } from 'esbuild';
import type { Options } from 'tsup';

export default {
  ...preset('src/index.ts', 'src/recipes/index.ts', 'src/web/index.ts', 'src/grpc-js/index.ts', 'src/testing/index.ts'),
  // Users install one package, and nothing else with it.
  ...bundled,
  async onSuccess() {
    writeEntryPoints();
    // Jest loads the client into a sandbox without ES modules, so it also has its code as CommonJS.
    for (const name of readdirSync('dist', { recursive: true, encoding: 'utf8' })) {
      if (!/^(?!commonjs).*\.js$/.test(name)) continue;
      const { code } = transformSync(readFileSync(`dist/${name}`, 'utf8'), { format: 'cjs', platform: 'node' });
      writeFileSync(`dist/commonjs/${name}`, code);
    }
  },
} satisfies Options;
