import { rpc } from '@kontiki/proto';
import { grpcFrame } from './grpc-frame.js';
import { KEY_SPACE, keyOf, VALUE_BYTES } from './key-space.js';

export const LIST_KEYS = 1_000;
export const PAGE_KEYS = 500;

/** A kind of request that h2load sends thousands of times. */
export interface RequestLoad {
  readonly name: string;
  readonly title: string;
  /** `/package.Service/Method` */
  readonly path: string;
  /** The maximum number of connections, and of streams on each. */
  readonly connectionsMax?: number;
  readonly streamsMax?: number;
  /** Whether every request makes exactly one revision; otherwise none. */
  readonly writes: boolean;
  /** The number of keys with values in a correct response. */
  readonly keysAnswered: number;
  /** Default: VALUE_BYTES. */
  readonly valueBytes?: number;
  /** Whether `body` depends on its arguments. */
  readonly varies: boolean;
  /**
   * The request as an HTTP/2 body. Always of the same length.
   * @param key in [0, KEY_SPACE)
   * @param value with `valueBytes` bytes
   */
  body(key: number, value: Uint8Array): Uint8Array;
}

const RANGE = '/etcdserverpb.KV/Range';

export const put: RequestLoad = {
  name: 'put',
  title: `put ${VALUE_BYTES} B`,
  path: '/etcdserverpb.KV/Put',
  writes: true,
  keysAnswered: 0,
  varies: true,
  body: (key, value) => grpcFrame(rpc.PutRequest.encode(rpc.PutRequest.create({ key: keyOf(key), value })).finish()),
};

export const putOne: RequestLoad = {
  ...put,
  name: 'put-one',
  title: `${put.title}, one at a time`,
  connectionsMax: 1,
  streamsMax: 1,
};

/** The controllers of a small Kubernetes cluster. */
export const putFew: RequestLoad = {
  ...put,
  name: 'put-few',
  title: `${put.title}, 16 clients`,
  connectionsMax: 16,
  streamsMax: 1,
};

export const get: RequestLoad = {
  name: 'get',
  title: 'get, linearizable',
  path: RANGE,
  writes: false,
  keysAnswered: 1,
  varies: true,
  body: (key) => range({ key: keyOf(key) }),
};

export const getOne: RequestLoad = {
  ...get,
  name: 'get-one',
  title: `${get.title}, one at a time`,
  connectionsMax: 1,
  streamsMax: 1,
};

export const serializableGet: RequestLoad = {
  name: 'serializable-get',
  title: 'get, serializable',
  path: RANGE,
  writes: false,
  keysAnswered: 1,
  varies: true,
  body: (key) => range({ key: keyOf(key), serializable: true }),
};

export const list: RequestLoad = {
  name: 'list',
  title: `list ${LIST_KEYS.toLocaleString('en')} x ${VALUE_BYTES} B`,
  path: RANGE,
  streamsMax: 1,
  writes: false,
  keysAnswered: LIST_KEYS,
  varies: false,
  body: () => range({ key: keyOf(0), rangeEnd: keyOf(LIST_KEYS) }),
};

/**
 * A page of a paginated list of all keys, from one of its positions: a limited range with the count of all keys after
 * it.
 */
export const page: RequestLoad = {
  name: 'pages',
  title: `page of ${PAGE_KEYS} x 1 KiB of ${KEY_SPACE.toLocaleString('en')}`,
  path: RANGE,
  streamsMax: 1,
  writes: false,
  keysAnswered: PAGE_KEYS,
  valueBytes: 1_024,
  varies: true,
  body: (key) => range({ key: keyOf(key - (key % PAGE_KEYS)), rangeEnd: keyOf(KEY_SPACE), limit: PAGE_KEYS }),
};

function range(request: Partial<rpc.RangeRequest>): Uint8Array {
  return grpcFrame(rpc.RangeRequest.encode(rpc.RangeRequest.create(request)).finish());
}
