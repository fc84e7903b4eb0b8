import { bundled, preset, writeCommonJs, writeEntryPoints } from '@kontiki-tools/build/tsup';
import type { Options } from 'tsup';

export default {
  ...preset('src/index.ts', 'src/recipes/index.ts', 'src/web/index.ts', 'src/grpc-js/index.ts', 'src/testing/index.ts'),
  // Users install one package, and nothing else with it.
  ...bundled,
  async onSuccess() {
    writeEntryPoints();
    // Jest loads the client into a sandbox without ES modules, so it also has its code as CommonJS.
    writeCommonJs('dist/commonjs');
  },
} satisfies Options;
