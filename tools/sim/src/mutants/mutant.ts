import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyPatch, parsePatch } from 'diff';
import { ROOT } from '../batch/bundle.js';
import type { WorldName } from '../batch/job.js';

const DIRECTORY = join(ROOT, 'tools/sim/mutants');
const WORLD_OF_PREFIX: Readonly<Record<string, WorldName>> = {
  node: 'raft-node',
  history: 'lost-history',
  identity: 'old-machines',
  recovery: 'recoveries',
};

/** A fault, as a patch of the product that is applied in memory only. */
export interface Mutant {
  readonly name: string;
  /** The first line of the patch. */
  readonly fault: string;
  readonly world: WorldName;
  /** The patched files, by their paths from the root. */
  readonly files: ReadonlyMap<string, string>;
}

export function mutantNames(): readonly string[] {
  return readdirSync(DIRECTORY)
    .map((file) => file.replace(/\.patch$/, ''))
    .sort();
}

/** @throws Error if there is none with this name, or its patch does not apply */
export function readMutant(name: string): Mutant {
  if (!mutantNames().includes(name)) throw new Error(`there is no mutant ${name}: see tools/sim/mutants`);
  const text = readFileSync(join(DIRECTORY, `${name}.patch`), 'utf8');
  const files = parsePatch(text).map((patch) => {
    const path = patch.newFileName!.replace(/^b\//, '');
    const patched = applyPatch(readFileSync(join(ROOT, path), 'utf8'), patch);
    if (patched === false) throw new Error(`${name}.patch does not apply to ${path} any more: make it again`);
    return [path, patched] as const;
  });
  const world = WORLD_OF_PREFIX[name.split('-')[0]!] ?? 'cluster';
  return { name, fault: text.slice(0, text.indexOf('\n')), world, files: new Map(files) };
}
