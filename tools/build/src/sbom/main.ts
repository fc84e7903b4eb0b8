import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { billOfMaterials } from './bill.js';
import { readLockfile } from './lockfile.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const program = new Command('sbom')
  .description('Writes down what runs with one of our packages, as CycloneDX in JSON. Needs no network.')
  .argument('[folder]', 'of the package', 'apps/server')
  .option('--output <file>', 'where to', 'sbom.cdx.json')
  .parse();

const [folder = ''] = program.processedArgs as [string];
const { output } = program.opts<{ readonly output: string }>();
const lockfile = readLockfile(root);
if (lockfile.importers[folder] === undefined) program.error(`there is no package in ${folder}`);
const bill = billOfMaterials(root, lockfile, folder);
writeFileSync(output, bill);
console.log(
  `${output}: ${(JSON.parse(bill) as { readonly components: readonly object[] }).components.length} components`,
);
