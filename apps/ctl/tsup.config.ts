import { bundled, ctlConstants, preset } from '@kontiki-tools/build/tsup';
import type { Options } from 'tsup';

export default {
  ...preset('src/main.ts'),
  // Its own packages are part of it, each once: that is what makes it start quickly.
  ...bundled,
  define: ctlConstants(),
  loader: { '.sh': 'text' },
  external: [
    ...['@aws-sdk/client-s3', '@smithy/core', 'age-encryption', 'cli-progress', 'cli-table3', 'cross-spawn', 'yaml'],
    ...['agent-base', 'http-proxy-agent', 'https-proxy-agent'],
    ...['dot-properties', 'papaparse', 'smol-toml'],
    ...['@peculiar/x509', 'asn1js', 'pkijs', 'reflect-metadata'],
  ],
} satisfies Options;
