import { rpc } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { written } from '../testing/written.js';
import { fieldsOf } from './waiter.js';

const header = { clusterId: 0n, memberId: 0n, revision: 7, raftTerm: 0 };

it('the response of a simple put is only its header', () => {
  expect(written(fieldsOf('put', { header }))).toHaveLength(0);
});

it('the header and the fields together are the response', () => {
  const response = { header, deleted: 3, prevKvs: [] };
  const whole = Buffer.concat([
    rpc.DeleteRangeResponse.encode({ ...response, deleted: 0 }).finish(),
    written(fieldsOf('deleteRange', response)),
  ]);
  expect(rpc.DeleteRangeResponse.decode(whole)).toEqual(response);
});
