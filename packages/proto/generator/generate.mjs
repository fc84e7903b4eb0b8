#!/usr/bin/env node
// Generates packages/proto/src/gen from packages/proto/proto.
//
//   node packages/proto/generator/generate.mjs [--check] [--out <folder>]
//
// --check writes nothing, and fails if the folder differs from what would be generated.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buf } from './buf.mjs';
import { fit } from './fit.mjs';
import { schemaOf } from './schema.mjs';
import { tagsOf } from './tags.mjs';

const proto = fileURLToPath(new URL('..', import.meta.url));
const { values } = parseArgs({ options: { check: { type: 'boolean' }, out: { type: 'string' } } });
const out = values.out ?? join(proto, 'src', 'gen');

const generated = generate();
if (values.check) {
  const differing = differences(generated, out);
  if (differing.length > 0) {
    console.error(`not what the .proto files say: ${differing.join(', ')}\nrun: npm run tool -- generate`);
    process.exit(1);
  }
} else {
  rmSync(out, { recursive: true, force: true });
  mkdirSync(out, { recursive: true });
  for (const [file, text] of generated) writeFileSync(join(out, file), text);
}
console.log(`${generated.size} files ${values.check ? 'are up to date' : 'generated'}`);

/** @returns {Map<string, string>} the text of each file, by its name in src/gen */
function generate() {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-generate-'));
  try {
    const messages = join(folder, 'messages');
    buf(folder, 'generate', '--output', messages);
    const image = join(folder, 'image.json');
    buf(folder, 'build', '--output', image);
    const descriptors = JSON.parse(readFileSync(image, 'utf8'));
    const files = readdirSync(messages).filter((file) => file.endsWith('.ts'));
    return new Map([
      ...files.sort().map((file) => [file, fit(file, readFileSync(join(messages, file), 'utf8'))]),
      ['schema.ts', schemaOf(descriptors)],
      ['tags.ts', tagsOf(descriptors)],
    ]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function differences(generated, folder) {
  const present = existsSync(folder) ? readdirSync(folder) : [];
  const names = new Set([...generated.keys(), ...present]);
  return [...names].filter((name) => {
    const file = join(folder, name);
    return !generated.has(name) || !existsSync(file) || readFileSync(file, 'utf8') !== generated.get(name);
  });
}
