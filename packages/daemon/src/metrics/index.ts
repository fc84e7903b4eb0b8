/** Metric families and Prometheus' formats. */
export { EXPOSITION_CONTENT_TYPE, expose } from './exposition.js';
export {
  exponential,
  HistogramData,
  MetricFamily,
  type MetricSpec,
  MetricValue,
  memoize,
  once,
  type Series,
} from './metric-family.js';
export { nodeRuntime, type ProcessStats, readProcessStats } from './process-stats.js';
export { exposeProtobuf } from './protobuf-exposition.js';
