import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publishedLibraries, repositoryRoot, ServerProcess } from '@kontiki-tools/harness';
import { run, writeExamples } from '../examples.js';
import { inEmptyProject } from '../installation.js';
import { checkExample, checkSession } from '../matrix/checks.js';
import { parseQuickStart } from '../quick-start.js';
import { OTHER_SCOPE } from '../registry.js';

const TSC = join(repositoryRoot, 'node_modules', 'typescript', 'bin', 'tsc');
const NODE_TYPES = ['--types', 'node', '--typeRoots', join(repositoryRoot, 'node_modules', '@types')];
/** Under this scope, the examples also import the entry points that need these. */
const OPTIONAL_PEERS = ['abstract-level@3', '@grpc/grpc-js@1'];

/**
 * Installs the packages of {@link OTHER_SCOPE}, and uses them as their published READMEs say.
 *
 * @param env  for npm, with a registry that has none of the usual names
 */
export function checkOtherScope(env: NodeJS.ProcessEnv): Promise<void> {
  return inEmptyProject(env, async (project) => {
    const libraries = [...publishedLibraries(), 'kontiki'];
    project.install(...[...libraries, 'kontikictl'].map((name) => `${OTHER_SCOPE}/${name}`), ...OPTIONAL_PEERS);
    const installed = join(project.folder, 'node_modules', OTHER_SCOPE);
    assert.deepEqual(filesWithUsualScope(installed), []);
    const examples = libraries.map((name) =>
      parseQuickStart(name === 'kontiki' ? 'server' : name, join(installed, name, 'README.md')),
    );
    const server = await ServerProcess.start({ kind: 'kontiki', kontiki: project.kontikid });
    try {
      await writeExamples(project.folder, examples, server.clientUrl);
      await compileExamples(project.folder);
      for (const example of examples) assert.equal(await checkExample(project.folder, example, process.execPath), '');
      assert.equal(checkSession(project.folder, process.execPath, server.endpoint), '');
    } finally {
      await server.dispose();
    }
  });
}

function filesWithUsualScope(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter(
      (file) => statSync(file).isFile() && readFileSync(file, 'utf8').replaceAll('\\\n', '').includes('@kontiki/'),
    );
}

/** Also checks the packages' declarations, in which a wrong import would otherwise become `any`. */
async function compileExamples(folder: string): Promise<void> {
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ include: ['module', 'commonjs'] }));
  const options = ['--strict', '--target', 'es2022', '--module', 'nodenext', ...NODE_TYPES];
  assert.equal(await run(process.execPath, [TSC, ...options], folder, 600_000), '');
}
