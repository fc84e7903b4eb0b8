import { rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HeaderField, header } from './header.js';

const id = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });
const count = fc.nat(Number.MAX_SAFE_INTEGER);

it('a header has the current state of its member, and earlier ones do not change', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(3), fc.nat(3), fc.nat(3))), (answers) => {
      let [now, term] = [1, 1];
      const source = { clusterId: 1n, memberId: 2n, revision: () => now, term: () => term };
      const field = new HeaderField(source);
      const given = answers.map(([newer, later, revision]) => {
        now += newer;
        term += later;
        return { bytes: field.encode(revision), header: header(source, revision) };
      });
      for (const { bytes, header } of given) expect(rpc.PutResponse.decode(bytes).header).toEqual(header);
    }),
  ));

it('an encoded header is identical to the generated encoding', () =>
  fc.assert(
    fc.property(id, id, count, count, fc.oneof(fc.constant(0), count), (clusterId, memberId, now, term, revision) => {
      const source = { clusterId, memberId, revision: () => now, term: () => term };
      const general = rpc.PutResponse.encode({ header: header(source, revision), prevKv: undefined }).finish();
      expect([...new HeaderField(source).encode(revision)]).toEqual([...general]);
    }),
  ));
