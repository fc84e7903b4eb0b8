export { openTracing } from '../tracing/main.js';
