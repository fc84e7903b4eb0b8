import { errors } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { unknownPath } from './unknown-path.js';

it('names what is unknown: the method of a served service, or the service', () => {
  const methods = new Map([['/etcdserverpb.KV/Put', {}]]);
  const code = errors.GrpcCode.Unimplemented;
  expect(unknownPath('/etcdserverpb.KV/Get', methods)).toEqual({
    code,
    details: 'unknown method Get for service etcdserverpb.KV',
  });
  expect(unknownPath('/etcdserverpb.K/Put', methods)).toEqual({ code, details: 'unknown service etcdserverpb.K' });
});
