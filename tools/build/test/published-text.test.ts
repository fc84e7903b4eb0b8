import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkScope, publishedText } from '../src/registry/published-text.mjs';
import { publishedPackages, root } from '../src/workspace.mjs';

const read = (folder: string, file: string, scope?: string): string =>
  publishedText(`package/${file}`, readFileSync(join(root, folder, file), 'utf8'), scope);

describe.each(publishedPackages())('$folder on the registry', ({ folder, manifest }) => {
  const docs = existsSync(join(root, folder, 'docs')) ? readdirSync(join(root, folder, 'docs')) : [];
  const pages = ['README.md', ...docs.map((name) => `docs/${name}`)];

  it.each([
    [undefined, manifest.name],
    ['@acme', `@acme/${manifest.name.replace('@kontiki/', '')}`],
  ])('with the scope %s, is installed as %s', (scope, name) => {
    const published = JSON.parse(read(folder, 'package.json', scope));
    expect([published.name, published.bin]).toEqual([name, manifest.bin]);
    const readme = read(folder, 'README.md', scope);
    expect(readme.split('\n')[0]).toBe(`# ${name}`);
    expect(/npm install (?:--\S+ )?(\S+)/.exec(readme)?.[1]).toBe(name);
    for (const page of pages) expect(read(folder, page, scope)).not.toMatch(/registry yet|npm run pack|\.tgz/);
  });
});

it('refuses a note about the registry that it cannot remove', () => {
  expect(() => publishedText('package/docs/a.md', 'Not yet on the\nnpm registry.')).toThrow('package/docs/a.md');
});

describe('another scope', () => {
  it('replaces the name of the server everywhere in its README', () => {
    expect(read('apps/server', 'README.md', '@acme').match(/.*(?<!@acme\/)\bkontiki\b.*/g)).toBeNull();
  });

  it('applies to dependencies and optional peers, and leaves no condition for sources', () => {
    const { dependencies, peerDependenciesMeta, exports } = JSON.parse(read('packages/raft', 'package.json', '@acme'));
    expect(Object.keys(dependencies)).toEqual(['@acme/std']);
    expect(peerDependenciesMeta['@acme/wal']).toEqual({ optional: true });
    expect(JSON.stringify(exports)).not.toContain('./src/');
  });

  it('applies to imports and wrapped messages, but not to the names of formats and programs', () => {
    const kept = 'f("kontiki", "kontiki/members", `kontikictl`, "db.kontiki");';
    const code = `import "@kontiki/std/node"; warn("use @kon\\\ntiki/wal"); ${kept}`;
    expect(publishedText('package/dist/a.js', code, '@acme')).toBe(
      `import "@acme/std/node"; warn("use @acme/wal"); ${kept}`,
    );
  });

  it.skipIf(!existsSync(join(root, '.git')))('changes no stored name, since only imports and sentences have it', () => {
    const args = ['grep', '-F', '@kontiki/', '--', 'packages/*/src/*', 'apps/*/src/*', ':!*.test.ts'];
    const lines = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 }).split('\n');
    const code = lines.filter((line) => !/^[^:]+:\s*(?:\/?\*|\/\/)/.test(line));
    expect(code.filter((line) => /(?<!from |import[ (]| of )(['"`])[^\s'"`]*@kontiki\/\S*\1/.test(line))).toEqual([]);
  });

  it.each(['acme', '@Acme', '@acme/', '@a$&', '', true])('cannot be %j', (scope) => {
    expect(() => checkScope(scope)).toThrow('such as "@acme"');
  });
});
