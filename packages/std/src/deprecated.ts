/* Names of earlier releases, for programs written against them. */
export {
  /** @deprecated Use `noopLogger`. */
  noopLogger as silentLogger,
} from './logger.js';
export {
  /** @deprecated Use `noopCounter`. */
  noopCounter as silentCounter,
  /** @deprecated Use `noopGauge`. */
  noopGauge as silentGauge,
  /** @deprecated Use `noopHistogram`. */
  noopHistogram as silentHistogram,
} from './metrics.js';
export {
  /** @deprecated Use `PagedArray`. */
  PagedArray as Pages,
} from './paged-array.js';
