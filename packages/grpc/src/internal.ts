/**
 * For the client, which bundles it. Not built, and not published.
 *
 * @packageDocumentation
 */
export { addAbortListener, removeAbortListener } from './client/abort-listeners.js';
