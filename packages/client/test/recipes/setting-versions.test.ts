import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { configuration } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { object, typed } from '../support/schemas.js';
import { recordWarnings } from '../support/warnings.js';

type Tree = { readonly [name: string]: Tree | number };

/** All that either version may declare. Many names are one letter apart. */
const ALL: Tree = {
  enableSms: 0,
  enableMms: 0,
  enable_sms: 0,
  db: { port: 0, sort: 0, tls: { a: 0, b: 0 } },
  dbs: { a: 0 },
};

/** Some of the settings and fields, each with a value. */
function partOf(tree: Tree, value: number): fc.Arbitrary<Tree> {
  const parts = Object.entries(tree).map(([name, part]) => [
    name,
    typeof part === 'number' ? fc.constant(value) : partOf(part, value),
  ]);
  return fc
    .record(Object.fromEntries(parts), { requiredKeys: [] })
    .filter((part) => Object.keys(part).length > 0) as never;
}

const schemaOf = (like: Tree | number): ReturnType<typeof object> =>
  typeof like === 'number'
    ? typed('number')
    : object(Object.fromEntries(Object.entries(like).map(([name, part]) => [name, schemaOf(part)])));

const leaves = (tree: Tree | number, path: string): [string, number][] =>
  typeof tree === 'number'
    ? [[path, tree]]
    : Object.entries(tree).flatMap(([name, part]) => leaves(part, `${path}/${name}`));

const withValue = (tree: Tree | number, value: number): Tree | number =>
  typeof tree === 'number'
    ? value
    : Object.fromEntries(Object.entries(tree).map(([name, part]) => [name, withValue(part, value)]));

it('two versions of a program each serve what the other has stored, and their defaults for the rest', () =>
  fc.assert(
    fc.property(
      partOf(ALL, 1),
      partOf(ALL, 2),
      fc.boolean(),
      fc.boolean(),
      async (own, other, hasSchema, isImported) => {
        const warnings = recordWarnings();
        warnings.length = 0;
        const environment = new TestEnvironment();
        const client = environment.client();
        const open = (defaults: Tree) => {
          const settings = Object.entries(defaults).map(([name, like]) => [
            name,
            { default: like, schema: hasSchema ? schemaOf(like) : undefined },
          ]);
          return configuration(client, 'app', Object.fromEntries(settings));
        };
        const [running, writer] = [await open(own), await open(other)];
        const stored = new Map(leaves(withValue(other, 3), 'app'));
        if (isImported) for (const [key, value] of stored) await client.put(key, `${value}`);
        else for (const [name, like] of Object.entries(other)) await writer.set(name, withValue(like, 3));
        await environment.clock.advance(0);

        const expected = new Map(leaves(own, 'app').map(([key, value]) => [key, stored.get(key) ?? value]));
        for (const config of [running, await open(own)]) {
          expect(new Map(leaves(config.values as Tree, 'app'))).toEqual(expected);
        }
        const hasUnknown = stored.keys().some((key) => !expected.has(key));
        expect(warnings.length > 0).toBe(hasUnknown);
        for (const warning of warnings) expect(warning).toContain('is ignored');
        await environment.close();
      },
    ),
  ));
