import { isBuiltin } from 'node:module';
import type { Finding } from '../finding.js';
import { APPS, isIn, PACKAGES, type PackageRules } from '../package-rules.js';
import { locate, type Repository } from '../repository.js';
import { isTest, type Source } from '../source.js';

const RULE = 'package dependencies';
const RULES_FILE = 'tools/arch-lint/src/package-rules.ts';

/**
 * Packages may import only what their rules allow, type imports included, and external packages only in the listed files. All
 * imported packages must be declared, and all declared ones imported. Tools and examples may import any package, but no package or app
 * may import them, except that all tests may use the harness.
 */
export function dependencies(repository: Repository): Finding[] {
  return [...packagesWithoutRules(repository), ...repository.sources.flatMap((source) => imports(source, repository))];
}

/** Every package must have rules, and declare only allowed dependencies. */
function packagesWithoutRules(repository: Repository): Finding[] {
  const findings: Finding[] = [];
  for (const [folder, manifest] of repository.manifests) {
    const file = `${folder}/package.json`;
    const rules = rulesOf(folder);
    if (rules === 'free') continue;
    if (rules === undefined) {
      const remedy = `Add its allowed imports to ${RULES_FILE}`;
      findings.push({ file, rule: RULE, problem: `${folder} has no package rules`, remedy });
      continue;
    }
    const imported = importedBy(folder, repository);
    for (const name of Object.keys(manifest.dependencies ?? {})) {
      if (rules.bundled && internalFolder(name, repository) !== undefined) {
        const remedy = `Move it to the devDependencies in ${file}`;
        findings.push({ file, rule: RULE, problem: `${name} is bundled, but declared as a dependency`, remedy });
      }
      if (!imported.has(name) && rules.external[name]?.length !== 0) {
        const remedy = `Take it out of the dependencies in ${file}`;
        findings.push({ file, rule: RULE, problem: `${name} is declared but no source imports it`, remedy });
      }
      const other = internalFolder(name, repository);
      if (other === undefined || rules.internal.includes(nameOf(other))) continue;
      findings.push({ file, rule: RULE, ...notAllowed(folder, name, rules) });
    }
  }
  return findings;
}

/** The packages imported by published sources, which include `testing/`. */
function importedBy(folder: string, repository: Repository): ReadonlySet<string> {
  const sources = repository.sources.filter(
    ({ path }) => path.startsWith(`${folder}/src/`) && !/\.test(-d)?\.ts$/.test(path),
  );
  return new Set(sources.flatMap((source) => source.imports.map(({ specifier }) => packageName(specifier))));
}

function imports(source: Source, repository: Repository): Finding[] {
  const findings: Finding[] = [];
  const { folder, rest } = locate(source.path);
  const rules = rulesOf(folder);
  const test = isTest(rest) || !rest.startsWith('src/');
  for (const { specifier, line } of source.imports) {
    if (specifier.startsWith('.') || isBuiltin(specifier)) continue;
    const name = packageName(specifier);
    const other = internalFolder(name, repository);
    const at = { file: source.path, line, rule: RULE };
    if (other !== undefined) {
      if (other === folder || rules === undefined) continue;
      if (rules === 'free' && other.startsWith('packages/')) continue;
      if (test && other === 'tools/harness') continue;
      if (['tsup.config.ts', 'build.mjs'].includes(rest) && other === 'tools/build') continue;
      // Tools may start a server and use other tools.
      if (rules === 'free' && folder.startsWith('tools/') && (other.startsWith('apps/') || other.startsWith('tools/')))
        continue;
      if (rules !== 'free' && rules.internal.includes(nameOf(other)) && other.startsWith('packages/')) continue;
      const optionalIn = rules !== 'free' ? rules.optional?.[nameOf(other)] : undefined;
      if (optionalIn !== undefined && isIn(rest.slice('src/'.length), optionalIn)) {
        if (!isOptionalPeer(repository, folder, name)) {
          const remedy = `Add it to the peerDependencies in ${folder}/package.json, as an optional one`;
          findings.push({ ...at, problem: `${name} is not an optional peer dependency`, remedy });
        }
        continue;
      }
      if (rules !== 'free' && test && rules.internalInTests?.includes(nameOf(other))) continue;
      findings.push({ ...at, ...notAllowed(folder, name, rules) });
    } else if (rules !== 'free' && rules !== undefined && !test) {
      const allowedFiles = rules.external[name];
      if (allowedFiles === undefined || !isIn(rest.slice('src/'.length), allowedFiles)) {
        const where =
          allowedFiles === undefined ? 'nowhere' : `only in ${allowedFiles.map((file) => `src/${file}`).join(', ')}`;
        const remedy = `Declare a port and implement it in an adapter, or add the file to ${RULES_FILE}`;
        findings.push({ ...at, problem: `${name} may be imported in ${folder} ${where}`, remedy });
      }
    }
    if (!test && !declared(repository, folder, name) && !(rules === 'free' && repository.shared.has(name))) {
      const remedy = `Add it to the dependencies in ${folder}/package.json`;
      findings.push({ ...at, problem: `${name} is imported but not declared`, remedy });
    }
  }
  return findings;
}

function notAllowed(folder: string, name: string, rules: PackageRules | 'free'): { problem: string; remedy: string } {
  const allowed = rules === 'free' ? ['packages'] : rules.internal.map((ours) => `@kontiki/${ours}`);
  return {
    problem: `${folder} may not import ${name}, only ${allowed.join(', ') || 'external packages'}`,
    remedy: 'Declare a port where it is needed and connect the two in apps/server',
  };
}

/** `free` for tools and examples; undefined if there are no rules. */
function rulesOf(folder: string): PackageRules | 'free' | undefined {
  const [kind, name] = folder.split('/') as [string, string];
  if (kind === 'tools' || kind === 'examples') return 'free';
  const packageRules = kind === 'packages' ? PACKAGES : APPS;
  return Object.hasOwn(packageRules, name) ? packageRules[name] : undefined;
}

function internalFolder(name: string, repository: Repository): string | undefined {
  for (const [folder, manifest] of repository.manifests) if (manifest.name === name) return folder;
  return undefined;
}

function nameOf(folder: string): string {
  return folder.slice(folder.indexOf('/') + 1);
}

function packageName(specifier: string): string {
  return specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');
}

function isOptionalPeer(repository: Repository, folder: string, name: string): boolean {
  const { peerDependencies, peerDependenciesMeta } = repository.manifests.get(folder) ?? {};
  return peerDependencies?.[name] !== undefined && peerDependenciesMeta?.[name]?.optional === true;
}

function declared(repository: Repository, folder: string, name: string): boolean {
  const manifest = repository.manifests.get(folder);
  return (
    manifest === undefined ||
    manifest.name === name ||
    manifest.dependencies?.[name] !== undefined ||
    manifest.peerDependencies?.[name] !== undefined
  );
}
