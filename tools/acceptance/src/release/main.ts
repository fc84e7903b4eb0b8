/**
 * `npm run tool -- release:rehearse`: follows docs/internals/releases.md for the last commit, in a clone and with a registry
 * on loopback. The job `test` of the release workflow is left out.
 */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { publishedLibraries, repositoryRoot, ServerProcess } from '@kontiki-tools/harness';
import { run, writeExamples } from '../examples.js';
import { inEmptyProject } from '../installation.js';
import { checkSession } from '../matrix/checks.js';
import { readQuickStart } from '../quick-start.js';
import { LoopbackRegistry, OTHER_SCOPE, REPOSITORY } from '../registry.js';
import { releaseExecutables } from './executables.js';
import { InstalledCluster } from './installed-cluster.js';
import { checkOtherScope } from './other-scope.js';
import { shell, WorkflowRun } from './workflow.js';

const TSX = join(repositoryRoot, 'node_modules', '.bin', 'tsx');
const GIT =
  'git -c user.name=rehearsal -c user.email=rehearsal@git.invalid -c commit.gpgSign=false -c tag.gpgSign=false';
/** So that there is a second release even if `.changeset` is empty. */
const CHANGESET = '---\n"kontiki": patch\n---\n\nA rehearsal.\n';

const examples = [...publishedLibraries(), 'server'].map(readQuickStart);
const names = [...examples.map(({ installs }) => installs[0]!), 'kontikictl'];
const folder = mkdtempSync(join(tmpdir(), 'kontiki-release-'));
const [clone, prefix] = [join(folder, 'clone'), join(folder, 'global')];
/** For what needs only the dependencies. The variables of `npm run` would point to this checkout. */
const developer = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_(?!config_(registry|userconfig|cache)$)/i.test(name)),
);

const registry = await LoopbackRegistry.start();
const user = registry.environment();
const owner = registry.environment({ isLoggedIn: true });
let cluster: InstalledCluster | undefined;
try {
  shell(`git clone --quiet --no-tags '${repositoryRoot}' '${clone}' && mkdir '${prefix}'`, folder, developer);
  shell(
    `git remote set-url origin ${REPOSITORY.GITHUB_SERVER_URL}/${REPOSITORY.GITHUB_REPOSITORY}.git`,
    clone,
    developer,
  );

  // This comes first, so that a reference to one of the usual names cannot be resolved.
  shell(`npm pkg set publishScope=${OTHER_SCOPE}`, clone, developer);
  assert.deepEqual(publishAsOwner(), names.map((name) => name.replace(/^(@kontiki\/)?/, `${OTHER_SCOPE}/`)).sort());
  await checkOtherScope(user);
  console.log(`${names.length} packages are published as ${OTHER_SCOPE}/NAME, and work as their READMEs say`);
  shell(`npm pkg delete publishScope && ${GIT} commit --quiet --all --allow-empty --message names`, clone, developer);

  const first = tagAndPack();
  assert.throws(() => first.run.job('publish', { env: registry.environment() }), /cannot create/);
  console.log('the workflow creates no package');
  assert.deepEqual(publishAsOwner(), [...names].sort());
  assert.match(first.run.job('publish', { env: registry.environment() }), /^published: nothing/m);
  console.log(`${first.version}: the owner publishes ${names.length} packages, and then the workflow passes`);
  cluster = await InstalledCluster.start(prefix, user, `${OTHER_SCOPE}/kontiki ${OTHER_SCOPE}/kontikictl`);
  const kept = await cluster.upgrade('kontiki kontikictl');
  console.log(`three members change from ${OTHER_SCOPE}/kontiki to kontiki, and keep ${kept} writes`);
  assert.deepEqual(await cluster.versions(), Array(3).fill(first.version));

  writeFileSync(join(clone, '.changeset', 'rehearsal.md'), CHANGESET);
  shell(
    `npm run tool -- release:version && git add --all && ${GIT} commit --quiet --message release`,
    clone,
    developer,
  );
  const second = tagAndPack();
  // Verdaccio has no trusted publishers, so a login takes their place.
  const updated = publishedNames(second.run.job('publish', { env: registry.environment({ isLoggedIn: true }) }));
  console.log(`${second.version}: ${updated.length} packages have a new version`);
  releaseExecutables(second.run, { version: second.version, folder: join(folder, 'github'), env: developer });
  console.log('the archive passes the smoke test, and is released with the Debian package and their checksums');
  await runExamples();
  console.log('each package is installed by its name, and prints what its README says');
  const writes = await cluster.upgrade();
  assert.deepEqual(await cluster.versions(), Array(3).fill(second.version));
  console.log(`three members are upgraded from ${first.version} to ${second.version}, and keep ${writes} writes`);
} finally {
  await cluster?.dispose();
  await registry.stop();
  rmSync(folder, { recursive: true, force: true });
}

function tagAndPack(): { readonly version: string; readonly run: WorkflowRun } {
  const { version } = JSON.parse(readFileSync(join(clone, 'apps', 'server', 'package.json'), 'utf8'));
  shell(`${GIT} tag v${version}`, clone, developer);
  const run = new WorkflowRun(clone, `v${version}`, folder);
  run.job('pack', { env: developer });
  return { version, run };
}

/** Runs the commands of a first release. @returns the names that are published */
function publishAsOwner(): readonly string[] {
  shell('npm run pack -- --for-registry', clone, { ...developer, GITHUB_REPOSITORY: '', CI_PROJECT_URL: '' });
  return publishedNames(shell('node tools/build/src/publish.mjs', clone, owner));
}

function publishedNames(output: string): readonly string[] {
  return /^published: (.*)/m.exec(output)![1]!.split(', ').sort();
}

/** Each in an empty project, with the commands of its README. */
async function runExamples(): Promise<void> {
  const server = await ServerProcess.start({ kind: 'kontiki', kontiki: join(prefix, 'bin', 'kontikid') });
  try {
    for (const example of examples) {
      await inEmptyProject(user, async (project) => {
        project.install(...example.installs);
        const readme = join(project.folder, 'node_modules', example.installs[0]!, 'README.md');
        assert.doesNotMatch(readFileSync(readme, 'utf8'), /registry yet|\.tgz/);
        await writeExamples(project.folder, [example], server.clientUrl);
        assert.equal(await run(TSX, [`${example.name}.ts`], join(project.folder, 'commonjs')), example.output);
      });
    }
    await inEmptyProject(user, async (project) => {
      project.install('kontikictl');
      assert.equal(checkSession(project.folder, process.execPath, server.endpoint), '');
    });
  } finally {
    await server.dispose();
  }
}
