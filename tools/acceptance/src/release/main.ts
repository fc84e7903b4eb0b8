/**
 * `npm run tool -- release:rehearse`: makes two releases of the last commit, in a clone and to a registry on loopback, with
 * `npm run tool -- release:version` and the commands of the release workflow. Its job `test` is left out, which is `npm test`.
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
import { LoopbackRegistry } from '../registry.js';
import { releaseExecutables } from './executables.js';
import { InstalledCluster } from './installed-cluster.js';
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
const secrets = { NPM_TOKEN: registry.token };
let cluster: InstalledCluster | undefined;
try {
  shell(`git clone --quiet --no-tags '${repositoryRoot}' '${clone}' && mkdir '${prefix}'`, folder, developer);
  const first = tagAndPack();
  assert.throws(() => first.run.job('publish', { env: registry.environment() }), /cannot create/);
  console.log('without a token, nothing is published');
  assert.deepEqual(publish(first.run).sort(), [...names].sort());
  console.log(`${first.version}: ${names.length} packages are published for the first time`);
  assert.match(publish(first.run).join(), /^nothing/);
  console.log('the job can be run again');
  cluster = await InstalledCluster.start(prefix, user);
  assert.deepEqual(await cluster.versions(), Array(3).fill(first.version));

  writeFileSync(join(clone, '.changeset', 'rehearsal.md'), CHANGESET);
  shell(
    `npm run tool -- release:version && git add --all && ${GIT} commit --quiet --message release`,
    clone,
    developer,
  );
  const second = tagAndPack();
  console.log(`${second.version}: ${publish(second.run).length} packages have a new version`);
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

/** Verdaccio has no trusted publishers, so every release needs the token. @returns what the job says it has published */
function publish(run: WorkflowRun): string[] {
  return /^published: (.*)/m.exec(run.job('publish', { env: registry.environment(), secrets }))![1]!.split(', ');
}

/** Each in an empty project, with the commands of its README. */
async function runExamples(): Promise<void> {
  const server = await ServerProcess.start({ kind: 'kontiki', kontiki: join(prefix, 'bin', 'kontikid') });
  try {
    for (const example of examples) {
      await inEmptyProject(user, async (project) => {
        project.install(...example.installs);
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
