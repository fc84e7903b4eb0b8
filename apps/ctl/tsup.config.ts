import { readFileSync } from 'node:fs';
import { buildId, bundled, preset } from '@kontiki-tools/build/tsup';
import type { Options } from 'tsup';

export default {
  ...preset('src/main.ts'),
  // Its own packages are part of it, each once: that is what makes it start quickly.
  ...bundled,
  define: {
    KONTIKICTL_BUILD: JSON.stringify({
      version: JSON.parse(readFileSync('package.json', 'utf8')).version,
      id: buildId(['ctl']),
    }),
  },
  external: [
    ...['@aws-sdk/client-s3', '@smithy/core', 'age-encryption', 'cli-progress', 'cli-table3', 'yaml'],
    ...['agent-base', 'http-proxy-agent', 'https-proxy-agent'],
    ...['dot-properties', 'papaparse', 'smol-toml'],
    ...['@peculiar/x509', 'asn1js', 'pkijs', 'reflect-metadata'],
  ],
} satisfies Options;
