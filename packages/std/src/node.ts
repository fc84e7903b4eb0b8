/**
 * Implementations of the ports of `@kontiki/std` for Node: system time, system randomness and the file system.
 * Also the signals of a command line program, the files that its user names, and the lookup of host names and SRV records.
 *
 * @packageDocumentation
 */
export { crc32 } from './adapters/crc32.js';
export { enableKeepAlive, maxSilenceMs } from './adapters/keep-alive.js';
export { findLockHolder, lockWithoutSocket } from './adapters/node-directory-lock.js';
export { nodeFileSystem, nonBlockingFileSystem } from './adapters/node-file-system.js';
export { ProcessSignals, type ProcessSignalsOptions, type SignalTarget } from './adapters/process-signals.js';
export { readSmallFile, readSmallFileSync } from './adapters/read-small-file.js';
export { lookUpSrv } from './adapters/srv-lookup.js';
export { stayAlive } from './adapters/stay-alive.js';
export { systemClock } from './adapters/system-clock.js';
export { systemRandom } from './adapters/system-random.js';
export { systemResolver } from './adapters/system-resolver.js';
export { explainTlsRefusal } from './adapters/tls-refusal.js';
export { HostResolver } from './concurrency/host-resolver.js';
