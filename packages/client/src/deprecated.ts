/* Names of earlier releases, for programs written against them. */
export type {
  /** @deprecated Use `CreateResult`. */
  CreateResult as Created,
  /** @deprecated Use `UpdateResult`. */
  UpdateResult as Updated,
} from './kv/store.js';
export type {
  /** @deprecated Use `BuiltInCodecs`. */
  BuiltInCodecs as Named,
  /** @deprecated Use `CodecOrName`. */
  CodecOrName as As,
} from './typed/codec.js';
export {
  /** @deprecated Use `IndexValue`. */
  type IndexValue as Term,
  /** @deprecated Use `RangeCache`. */
  RangeCache as Replica,
} from './watch/range-cache.js';
