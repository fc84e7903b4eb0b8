#!/usr/bin/env node
// Lays out the file system of the image from a finished build. The Dockerfile runs it, and so does its test.
//
//   node deploy/image.mjs TARGET
//
// TARGET/system is the root directory: Node.js with the libraries that it loads, the programs with the packages that they import,
// and the files that the C library reads. TARGET/data is the empty data directory, which has another owner.
import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const repository = fileURLToPath(new URL('..', import.meta.url));
const [target] = process.argv.slice(2);
if (target === undefined) throw new Error('usage: node deploy/image.mjs TARGET');
const system = join(target, 'system');
const programs = join(system, 'usr/local/lib/kontiki');
mkdirSync(join(target, 'data'), { recursive: true });

/** The programs and libraries that were copied from this system. */
const systemFiles = new Set();
addProgram(process.execPath, '/usr/local/bin/node');
// The first line of each program names it.
addProgram('/usr/bin/env', '/usr/bin/env');
// Without it, the lock of a data directory is a socket, on which some tools that copy files fail.
addProgram('/usr/bin/flock', '/usr/bin/flock');
addLicenses();

/** The versions of the packages that were copied. */
const versions = new Map();
/** The commands of both programs, and the names that they have in the image of etcd. */
const commands = { server: ['kontikid', 'etcd'], ctl: ['kontikictl', 'etcdctl', 'etcdutl'] };
for (const [name, names] of Object.entries(commands)) {
  const source = join(repository, 'apps', name);
  for (const part of ['package.json', 'bin', 'dist']) {
    const filter = (file) => !/\.(map|d\.ts|types)$/.test(file);
    cpSync(join(source, part), join(programs, name, part), { recursive: true, filter });
  }
  for (const link of names)
    symlinkSync(`../lib/kontiki/${name}/bin/${names[0]}.js`, join(system, 'usr/local/bin', link));
  addDependencies(source);
}
for (const file of ['LICENSE', 'deploy/health.mjs', 'deploy/start.mjs']) {
  cpSync(join(repository, file), join(programs, basename(file)));
}
// Bitnami's chart runs these, the first one before an upgrade replaces any pod. They fail, and name the remedy.
const scripts = join(system, 'opt/bitnami/scripts/etcd');
mkdirSync(scripts, { recursive: true });
chmodSync(join(programs, 'start.mjs'), 0o755);
for (const name of ['entrypoint', 'run', 'healthcheck', 'snapshot']) {
  symlinkSync('/usr/local/lib/kontiki/start.mjs', join(scripts, `${name}.sh`));
}

add('/etc/passwd', 'root:x:0:0:root:/:\nkontiki:x:65532:65532:kontiki:/var/lib/etcd:\n');
add('/etc/group', 'root:x:0:\nkontiki:x:65532:\n');
// Names in /etc/hosts, which container engines write, come before those of the DNS.
add('/etc/nsswitch.conf', 'hosts: files dns\n');
// Copies keep the modes of the checkout, which depend on its umask. In the image, root owns them and another user reads them.
execFileSync('chmod', ['-R', 'u=rwX,go=rX', system]);
mkdirSync(join(system, 'tmp'));
chmodSync(join(system, 'tmp'), 0o1777);

/** Copies an executable file and its shared libraries. */
function addProgram(file, path) {
  const [loader] = execFileSync('ldd', [file], { encoding: 'utf8' }).match(/\/\S*\/ld-\S+/);
  // The image has no ld.so.cache, so its loader searches only the default folders.
  const output = execFileSync(loader, ['--inhibit-cache', '--list', file], { encoding: 'utf8', env: {} });
  const libraries = [...output.matchAll(/(\/\S+) \(0x/g)].map(([, library]) => library);
  for (const [from, to] of [[file, path], ...libraries.map((library) => [library, library])]) {
    mkdirSync(join(system, dirname(to)), { recursive: true });
    cpSync(realpathSync(from), join(system, to));
    for (const name of [from, join(realpathSync(dirname(from)), basename(from)), realpathSync(from)])
      systemFiles.add(name);
  }
}

/** Copies the licences of Node.js and of Debian's files. The folder of each npm package already contains its own. */
function addLicenses() {
  const copy = (from, to = from) =>
    cpSync(realpathSync(from), join(system, to), { recursive: true, verbatimSymlinks: true });
  const node = join(process.execPath, '../../LICENSE');
  if (existsSync(node)) copy(node, '/usr/share/doc/nodejs/copyright');
  // Its status is 1, because it knows a file by only one of its paths.
  const { stdout, error } = spawnSync('dpkg-query', ['--search', ...systemFiles], { encoding: 'utf8' });
  if (error !== undefined) return console.warn('without dpkg-query, the image lacks the licences of its libraries');
  const packages = new Set(stdout.match(/^[a-z0-9.+-]+(?=:)/gm));
  for (const name of packages) copy(`/usr/share/doc/${name}/copyright`);
  copy('/usr/share/common-licenses');
  // The versions identify the source code in Debian's archive.
  add('/usr/share/doc/packages.txt', execFileSync('dpkg-query', ['--show', ...packages]));
}

/**
 * Copies the packages that are not part of the built files, in the versions of the lockfile.
 * @param copy  where `folder` is in the image; a second version of a package is put below it
 */
function addDependencies(folder, copy) {
  const { dependencies = {}, peerDependencies = {}, peerDependenciesMeta = {} } = readManifest(folder);
  const peers = Object.keys(peerDependencies).filter((name) => !peerDependenciesMeta[name]?.optional);
  for (const name of new Set([...Object.keys(dependencies), ...peers])) {
    if (name.startsWith('@kontiki/')) continue;
    const places = createRequire(join(folder, 'package.json')).resolve.paths(`${name}/`);
    const found = places.map((place) => join(place, name)).find(isPackage);
    if (found === undefined) throw new Error(`${basename(folder)} needs ${name}, which is not installed`);
    const source = realpathSync(found);
    const { version } = readManifest(source);
    const present = versions.get(name);
    // Below a second version, Node would find its own neighbours first.
    const isNested = copy !== undefined && copy.split('node_modules').length > 2;
    if (present === version && !isNested) continue;
    const isSecond = present !== undefined;
    if (isSecond && copy === undefined)
      throw new Error(`the programs need ${name} in two versions: ${present} and ${version}`);
    if (!isSecond) versions.set(name, version);
    const destination = join(isSecond ? copy : programs, 'node_modules', name);
    cpSync(source, destination, {
      recursive: true,
      filter: (file) => !/^node_modules$|\.(map|d\.ts)$/.test(basename(file)),
    });
    addDependencies(source, destination);
  }
}

function isPackage(folder) {
  try {
    return readManifest(folder) !== undefined;
  } catch {
    return false;
  }
}

function readManifest(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

function add(path, text) {
  mkdirSync(join(system, dirname(path)), { recursive: true });
  writeFileSync(join(system, path), text);
}
