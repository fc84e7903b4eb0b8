import type { Options } from 'tsup';
import { preset } from '../../tsup.preset.ts';

export default {
  ...preset('src/main.ts'),
  // Its own packages are part of it, each once: that is what makes it start quickly.
  skipNodeModulesBundle: false,
  noExternal: [/^@kontiki\//],
  external: ['@aws-sdk/client-s3', '@smithy/core', 'age-encryption', 'cli-progress', 'cli-table3'],
  esbuildOptions(options) {
    options.conditions = ['@kontiki/source'];
    // Has these packages where development dependencies are not installed: `npm start`.
    options.nodePaths = ['../../tools/build/node_modules'];
  },
} satisfies Options;
