import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { METHODS } from '../../src/gen/schema.js';
import { fromJson, httpPathOf, toJson } from '../../src/json/index.js';
import { arbitraryMessage } from '../support/arbitrary.js';
import { messages } from '../support/schema.js';

/** Encodes every message of every service as JSON and back; protobufjs is the independent reference. */
const spoken = new Set(Object.values(METHODS).flat());
const known = messages.filter(({ name }) => spoken.has(name));

const camelCase = (json: unknown): unknown => {
  if (Array.isArray(json)) return json.map(camelCase);
  if (typeof json !== 'object' || json === null) return json;
  const spelled = (name: string): string => name.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase());
  return Object.fromEntries(Object.entries(json).map(([name, value]) => [spelled(name), camelCase(value)]));
};

describe('messages in JSON', () => {
  it('are all known', () => {
    expect(known).toHaveLength(spoken.size);
    expect(Object.keys(METHODS).filter((method) => httpPathOf(method) === undefined)).toEqual([
      '/etcdserverpb.KV/RangeStream',
    ]);
  });

  it.each(known)('$name', async ({ name, type, ours }) => {
    await fc.assert(
      fc.property(arbitraryMessage(type), (fields) => {
        const bytes = Uint8Array.from(type.encode(type.create(fields)).finish());
        const json = toJson(name, bytes);
        const twin = type.toObject(type.decode(bytes), { longs: String, enums: String, bytes: String });
        expect(json).toEqual(twin);
        const received = JSON.parse(JSON.stringify(json)) as unknown;
        for (const spelling of [received, camelCase(received)]) {
          expect(ours.decode(fromJson(name, spelling))).toEqual(ours.decode(bytes));
        }
      }),
      { numRuns: 20 },
    );
  });
});
