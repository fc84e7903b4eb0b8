/**
 * Tools for tests of programs that use this package, and of other backends.
 *
 * @packageDocumentation
 */
export { type BackendCase, type BackendPlace, backendSuite } from './backend-suite.js';
export { openMemoryBackend } from './memory-backend.js';
