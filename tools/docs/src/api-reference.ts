import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Application, Converter, ReflectionKind } from 'typedoc';
import { API_PACKAGES } from './api-packages.js';

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, { readonly '@kontiki/source': string }>>;
}

export interface ReferenceOptions {
  /** The path of the site on its host, such as `/kontiki/`. */
  readonly base: string;
  /** The folder of the site. Without it, the reference is only checked. */
  readonly site?: string;
}

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Builds the API references with TypeDoc, which prints their problems. @returns whether there are none */
export async function buildReferences(options: ReferenceOptions): Promise<boolean> {
  const results: boolean[] = [];
  for (const name of API_PACKAGES) results.push(await buildReference(name, options));
  return results.every(Boolean);
}

async function buildReference(name: string, { base, site }: ReferenceOptions): Promise<boolean> {
  const folder = join(root, 'packages', name);
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
  const specifiers = new Map(
    Object.entries(manifest.exports)
      .filter(([entry]) => entry !== './internal')
      .map(([entry, targets]) => [join(folder, targets['@kontiki/source']), manifest.name + entry.slice(1)]),
  );
  const docs = join(folder, 'docs');
  const asPattern = (file: string): string => file.replaceAll('\\', '/');
  const app = await Application.bootstrapWithPlugins({
    options: join(root, 'tools', 'docs', 'typedoc.json'),
    name: manifest.name,
    entryPoints: [...specifiers.keys()].map(asPattern),
    readme: join(folder, 'README.md'),
    projectDocuments: existsSync(docs) ? readdirSync(docs).map((file) => asPattern(join(docs, file))) : [],
    navigationLinks: { Documentation: base },
    // Links are checked everywhere. Only the client comments every member and exports every type that it mentions.
    validation: { notDocumented: name === 'client', notExported: name === 'client' },
    // That type only selects an overload.
    intentionallyNotExported: name === 'client' ? ['IfJsonChanges'] : [],
  });
  // Only what the entry points import is compiled.
  app.options.setCompilerOptions([...specifiers.keys()], app.options.getCompilerOptions(app.logger), undefined);
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const module of project.getChildrenByKind(ReflectionKind.Module)) {
      module.name = specifiers.get(resolve(project.getSymbolIdFromReflection(module)!.fileName!))!;
    }
  });
  const project = await app.convert();
  if (project === undefined) return false;
  app.validate(project);
  if (site !== undefined) await app.generateDocs(project, join(site, 'api', name));
  return !app.logger.hasErrors() && !app.logger.hasWarnings();
}
