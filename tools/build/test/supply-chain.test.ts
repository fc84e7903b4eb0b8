import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { billOfMaterials } from '../src/sbom/bill.js';
import { readLockfile, runtimeTree } from '../src/sbom/lockfile.js';
import { publishedPackages } from '../src/workspace.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const lockfile = readLockfile(root);
const shipped = Object.keys(lockfile.importers).filter((folder) => /^(apps|packages)\//.test(folder));

const aws = (name: string): string => `@aws-sdk/${name}`;
/** Each is loaded only to import a file in its format. */
const PARSERS = ['dot-properties', 'papaparse', 'smol-toml', 'yaml'];

/**
 * All external runtime dependencies, including indirect ones. Adding one requires a decision according to
 * docs/decisions/README.md#runtime-dependencies. Packages that are not listed have no dependencies.
 */
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  'apps/console': [
    // Built into the page, which runs in browsers: nothing of it is installed with the server.
    ...['@preact/signals', '@preact/signals-core', 'diff', 'node-diff3', 'preact', ...PARSERS],
    // Its tables and its tree.
    ...['@tanstack/store', '@tanstack/table-core', '@tanstack/virtual-core'],
    // Builds the page, also for `npm start`, which installs no dev dependencies.
    'esbuild',
    // The editor.
    ...['@codemirror/autocomplete', '@codemirror/commands', '@codemirror/lang-json', '@codemirror/search'],
    ...['@codemirror/lang-yaml', '@codemirror/language', '@codemirror/state', '@codemirror/streamparser'],
    ...['@codemirror/view', '@lezer/common', '@lezer/highlight', '@lezer/json', '@lezer/lr'],
    ...['@lezer/yaml', '@marijn/find-cluster-break', 'crelt', 'style-mod', 'w3c-keyname'],
  ],
  'apps/ctl': [
    ...['cli-progress', 'cli-table3', 'diff'],
    // The display width of text in a terminal.
    ...['@colors/colors', 'ansi-regex', 'emoji-regex', 'is-fullwidth-code-point', 'string-width', 'strip-ansi'],
    ...PARSERS,
    // Loaded to start a command on Windows only.
    ...['cross-spawn', 'path-key', 'shebang-command', 'shebang-regex'],
    // Loaded for s3:// only.
    ...['checksums', 'client-s3', 'core', 'middleware-sdk-s3', 'nested-clients', 'signature-v4-multi-region'].map(aws),
    ...['token-providers', 'types', 'xml-builder'].map(aws),
    ...['env', 'http', 'ini', 'login', 'node', 'process', 'sso', 'web-identity'].map((name) =>
      aws(`credential-provider-${name}`),
    ),
    ...['@smithy/core', '@smithy/credential-provider-imds', '@smithy/fetch-http-handler', '@smithy/node-http-handler'],
    ...['@smithy/signature-v4', '@smithy/types', '@aws/lambda-invoke-store', 'bowser', 'tslib'],
    // Loaded for s3:// through a proxy only.
    ...['agent-base', 'debug', 'http-proxy-agent', 'https-proxy-agent', 'ms', 'proxy-agent-negotiate'],
    // Loaded to sign certificates only.
    ...[
      'asym-key',
      'cms',
      'csr',
      'ecc',
      'pfx',
      'pkcs8',
      'pkcs9',
      'rsa',
      'schema',
      'x509',
      'x509-attr',
      'x509-post-quantum',
    ].map((name) => `@peculiar/asn1-${name}`),
    ...['@peculiar/utils', '@peculiar/x509', 'asn1js', 'reflect-metadata', 'tsyringe'],
    // Loaded to write a browser certificate only.
    ...['bytestreamjs', 'pkijs'],
    // Loaded for encryption only.
    ...['age-encryption', '@noble/ciphers', '@noble/curves', '@noble/hashes', '@noble/post-quantum', '@scure/base'],
  ],
  'apps/server': [...['bcryptjs', 'jose', 'ws', 'yaml']],
  'packages/auth': ['bcryptjs', 'jose'],
  // Dependencies of auth.
  'packages/rules': ['bcryptjs', 'jose'],
  // Parts of the server, with its dependencies.
  'packages/daemon': ['ws', 'yaml'],
  'packages/transfer': ['diff', ...PARSERS],
  ...Object.fromEntries(
    ['cluster', 'datadir', 'proxy', 'rafthttp'].map((name) => [`packages/${name}`, ['bcryptjs', 'jose', 'ws', 'yaml']]),
  ),
};

describe('at run time', () => {
  it.each(shipped)('%s needs nothing but what was decided', (folder) => {
    const names = [...runtimeTree(lockfile, folder).values()].flatMap(({ lock }) => lock?.name ?? []);
    // esbuild has a package for each platform.
    expect([...new Set(names)].filter((name) => !name.startsWith('@esbuild/')).sort()).toEqual(
      [...(ALLOWED[folder] ?? [])].sort(),
    );
  });

  // With a narrower range, npm installs a newer copy for each package of the SDK.
  it('@smithy/core has the range that the AWS SDK declares', () => {
    const rangeIn = (folder: string): string =>
      JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')).dependencies['@smithy/core'];
    const { catalog } = parse(readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8'));
    const declared = rangeIn('apps/ctl/node_modules/@aws-sdk/client-s3');
    expect([catalog['@smithy/core'], rangeIn('.')]).toEqual([declared, declared]);
  });

  // Yarn does not install peer dependencies by itself.
  it.each(publishedPackages())(
    '$folder depends on every peer that its dependencies require',
    ({ folder, manifest }) => {
      const required = [...runtimeTree(lockfile, folder).values()].flatMap(({ lock }) => {
        const { peerDependencies = {}, peerDependenciesMeta } =
          lockfile.packages[`${lock?.name}@${lock?.version}`] ?? {};
        return Object.keys(peerDependencies).filter((name) => !peerDependenciesMeta?.[name]?.optional);
      });
      expect([...new Set(required)].filter((name) => manifest.dependencies[name] === undefined)).toEqual([]);
    },
  );
});

describe('what is installed', () => {
  it('comes from the npm registry, each package with its SHA-512', () => {
    const others = Object.entries(lockfile.packages).filter(
      ([, { resolution }]) =>
        !/^sha512-[A-Za-z0-9+/]{86}==$/.test(resolution['integrity'] ?? '') || 'tarball' in resolution,
    );
    expect(others).toEqual([]);
    // No setting selects another registry, either.
    expect(existsSync(join(root, '.npmrc'))).toBe(false);
    expect(readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8')).not.toMatch(/registr/i);
  });

  it('runs no script of its own, nor has ours one', () => {
    const settings = parse(readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8')) as Record<string, unknown>;
    expect(new Set(Object.values(settings['allowBuilds'] as object))).toEqual(new Set([false]));
    expect(Object.keys(settings)).not.toContain('dangerouslyAllowAllBuilds');
    const scripts = Object.keys(lockfile.importers).flatMap((folder) => {
      const manifest = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8')) as { scripts?: object };
      return Object.keys(manifest.scripts ?? {}).map((name) => `${folder}: ${name}`);
    });
    // It builds what npm installs from git. Published packages have none.
    const builds = ['.: prepare'];
    expect(scripts.filter((each) => /: (pre|post)?(install|prepare)$|: (pre|post)pack$/.test(each))).toEqual(builds);
  });
});

describe('the bill of materials', () => {
  interface Component {
    readonly purl: string;
    readonly hashes?: readonly { readonly alg: string; readonly content: string }[];
    readonly licenses?: readonly object[];
  }
  const bill = billOfMaterials(root, lockfile, 'apps/server');
  const { metadata, components, dependencies } = JSON.parse(bill) as {
    readonly metadata: { readonly component: Component };
    readonly components: readonly Component[];
    readonly dependencies: readonly { readonly ref: string; readonly dependsOn?: readonly string[] }[];
  };

  const tree = runtimeTree(lockfile, 'apps/server');
  const locks = new Map(
    [...tree.values()].map(({ lock }) => [`pkg:npm/${lock?.name.replace('@', '%40')}@${lock?.version}`, lock]),
  );

  it('has everything that runs, with origin, hash and licence', () => {
    expect(metadata.component.purl).toMatch(/^pkg:npm\/kontiki@/);
    expect(components).toHaveLength(tree.size - 1);
    for (const { purl, hashes = [], licenses } of components) {
      const [hash] = hashes.map(({ alg, content }) => `${alg} ${Buffer.from(content, 'hex').toString('base64')}`);
      const expected = locks.get(purl)?.integrity.replace('sha512-', 'SHA-512 ');
      expect([purl, hash, licenses?.length]).toEqual([purl, expected, 1]);
    }
  });

  it('says who needs whom, and the same each time', () => {
    const needs = (name: string): readonly string[] =>
      (dependencies.find(({ ref }) => ref.startsWith(`pkg:npm/${name}@`))?.dependsOn ?? []).map((purl) =>
        purl.slice('pkg:npm/'.length, purl.lastIndexOf('@')),
      );
    expect(needs('kontiki')).toEqual(['bcryptjs', 'jose', 'ws', 'yaml']);
    expect(billOfMaterials(root, lockfile, 'apps/server')).toBe(bill);
  });
});
