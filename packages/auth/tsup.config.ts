import { copyIntoFallback, inlineBcrypt, preset, writeEntryPoints } from '@kontiki-tools/build/tsup';
import type { Options } from 'tsup';

export default {
  ...preset('src/index.ts', 'src/node.ts', 'src/testing/index.ts'),
  esbuildPlugins: [inlineBcrypt],
  async onSuccess() {
    writeEntryPoints({ hasFallback: true });
    copyIntoFallback('jose', { importer: 'node.js', license: 'LICENSE.md' });
  },
} satisfies Options;
