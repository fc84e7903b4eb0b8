import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Contrib, Enums, Models, Serialize, Spec } from '@cyclonedx/cyclonedx-library';
import { type Installed, type Lockfile, runtimeTree } from './lockfile.js';

/**
 * Creates a software bill of materials for one of our packages, as CycloneDX 1.6 in JSON: each runtime dependency with
 * its origin, hash, licence and dependencies. The result is deterministic.
 *
 * @param folder  of the package, relative to the root
 */
export function billOfMaterials(root: string, lockfile: Lockfile, folder: string): string {
  const tree = runtimeTree(lockfile, folder);
  const places = placesOf(root, tree, folder);
  const components = new Map([...tree].map(([id, installed]) => [id, describe(installed, places.get(id)!)]));
  for (const [id, { needs }] of tree) {
    for (const needed of needs.values()) components.get(id)!.dependencies.add(components.get(needed)!.bomRef);
  }
  const subject = components.get(folder)!;
  subject.type = Enums.ComponentType.Application;
  components.delete(folder);
  const bom = new Models.Bom({
    metadata: new Models.Metadata({ component: subject }),
    components: new Models.ComponentRepository(components.values()),
  });
  const serializer = new Serialize.JsonSerializer(new Serialize.JSON.Normalize.Factory(Spec.Spec1dot6));
  return `${serializer.serialize(bom, { sortLists: true, space: 2 })}\n`;
}

const builder = new Contrib.FromNodePackageJson.Builders.ComponentBuilder(
  new Contrib.FromNodePackageJson.Factories.ExternalReferenceFactory(),
  new Contrib.License.Factories.LicenseFactory(mustBeExpression),
);

/** Licence names, possibly combined: `(MIT OR Apache-2.0)`. */
function mustBeExpression(text: string): void {
  if (!/^\(*[\w.+-]+\)*(?: (?:AND|OR|WITH) \(*[\w.+-]+\)*)+$/.test(text)) throw new RangeError(`${text} is no licence`);
}

/** @param place  where it is installed; undefined: not on this platform */
function describe({ lock }: Installed, place: string | undefined): Models.Component {
  const manifest = place === undefined ? lock! : JSON.parse(readFileSync(join(place, 'package.json'), 'utf8'));
  const component = builder.makeComponent(manifest, Enums.ComponentType.Library)!;
  const { name, version } = lock ?? (manifest as { readonly name: string; readonly version?: string });
  component.purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  component.bomRef.value = component.purl;
  if (lock === undefined) return component;
  const [, hash] = /^sha512-(.*)$/.exec(lock.integrity) ?? [];
  if (hash !== undefined)
    component.hashes.set(Enums.HashAlgorithm['SHA-512'], Buffer.from(hash, 'base64').toString('hex'));
  return component;
}

/** Finds the folders of installed packages, by Node's module resolution. */
function placesOf(root: string, tree: ReadonlyMap<string, Installed>, folder: string): ReadonlyMap<string, string> {
  const places = new Map([[folder, join(root, folder)]]);
  for (const [id, place] of places) {
    for (const [name, needed] of tree.get(id)!.needs) {
      const found = places.has(needed) ? undefined : find(place, name);
      if (found !== undefined) places.set(needed, found);
    }
  }
  return places;
}

function find(from: string, name: string): string | undefined {
  const place = join(from, 'node_modules', name);
  if (existsSync(place)) return realpathSync(place);
  return dirname(from) === from ? undefined : find(dirname(from), name);
}
