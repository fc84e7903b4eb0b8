/**
 * For `kontikictl`, which bundles it: the client's leases, locks and watches, with binary names and whole responses.
 * Not built, and not published.
 *
 * @packageDocumentation
 */
export { unlessAborted } from './async/cancellation.js';
export { readStream, type StreamRead } from './calls/read-stream.js';
export { endpointOf, serverNameOf, socketAddressOf } from './endpoints/endpoint.js';
export { keepAlive } from './lease/keep-alive.js';
export { createClientWithSetting } from './private-setting.js';
export { waitForMutex } from './recipes/locks/etcd-mutex.js';
export { watchResponses } from './watch/responses.js';
