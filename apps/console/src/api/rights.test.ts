import { endOfPrefix, type Permission, Rights } from '@kontiki/transfer';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Gateway } from './gateway.js';
import { type Entry, KeyStore } from './key-store.js';

const key = fc.string({ unit: fc.constantFrom('a', 'b', '/', '\xff'), minLength: 1, maxLength: 4 });
const permission = fc
  .tuple(key, key, fc.boolean(), fc.boolean(), fc.nat(3))
  .map(([from, other, canRead, canWrite, kind]): Permission => {
    return { canRead, canWrite, key: from, end: ['', '\0', endOfPrefix(from), from + other][kind]! };
  });
const permissions = fc.array(permission, { maxLength: 5 });

const allows = (all: readonly Permission[], right: 'canRead' | 'canWrite', name: string): boolean =>
  all.some((each) => {
    const isBefore = each.end === '\0' || name < each.end;
    return each[right] && (each.end === '' ? name === each.key : name >= each.key && isBefore);
  });

it('allows what one of the permissions allows', async () => {
  await fc.assert(
    fc.property(permissions, key, (all, name) => {
      const rights = new Rights(all);
      expect(rights.canRead(name)).toBe(allows(all, 'canRead', name));
      expect(rights.canWrite(name)).toBe(allows(all, 'canRead', name) && allows(all, 'canWrite', name));
      if (rights.canWrite(name)) expect(rights.canWrite(rights.firstWritable!)).toBe(true);
    }),
  );
});

it('lists exactly the keys and folders that the user may read, and asks for no others', async () => {
  const namesOf = (keys: readonly string[]): string[] => [...new Set(keys.map((each) => /^[^/]*\/?/.exec(each)![0]))];
  await fc.assert(
    fc.property(permissions, fc.uniqueArray(key, { maxLength: 40, size: 'max' }), async (all, keys) => {
      keys.sort();
      const server = new Gateway(async (url) => {
        const query = new URLSearchParams(String(url).split('?')[1]);
        const [from = '', end = ''] = ['from', 'end'].map((name) => atob(query.get(name) ?? ''));
        const inRange = keys.filter((each) => each >= from && (end === '' || each < end));
        expect(inRange.filter((each) => !allows(all, 'canRead', each))).toEqual([]);
        const names = namesOf(inRange);
        const entries = names.slice(0, 2).map((name) => ({ [name.endsWith('/') ? 'folder' : 'key']: btoa(name) }));
        const next = inRange.find((each) => namesOf([each])[0] === names[2]);
        return Response.json({ entries, searched: 0, next: next && btoa(next) });
      });
      const store = new KeyStore(server, () => new Rights(all));
      const listed: Entry[] = [];
      for (let from: string | undefined = ''; from !== undefined;) {
        const page = await store.list({ prefix: '', separator: '/', from });
        listed.push(...page.entries);
        from = page.next;
      }
      const expected = namesOf(keys.filter((each) => allows(all, 'canRead', each)));
      expect(listed.map((entry) => ('key' in entry ? entry.key : entry.folder))).toEqual(expected);
    }),
  );
});
