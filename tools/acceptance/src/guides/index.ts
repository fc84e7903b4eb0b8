/**
 * Runs the guides in `docs/guides` from their own text.
 *
 * @packageDocumentation
 */
export { sectionOf } from './guide.js';
export { runGuide } from './run-guide.js';
