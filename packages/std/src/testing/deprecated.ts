/* Names of earlier releases, for programs written against them. */
export type {
  /** @deprecated Use `PowerCutMode`. */
  PowerCutMode as Tear,
} from './memory-file.js';
