/**
 * Locks, elections, barriers, queues and other recipes for distributed systems.
 *
 * @packageDocumentation
 */

export {
  type Barrier,
  type BarrierParticipant,
  barrier,
  type DoubleBarrierOptions,
  doubleBarrier,
} from './barriers/barrier.js';
export type { WaitOptions } from './base/wait-limit.js';
export {
  type Configuration,
  type ConfigurationOptions,
  configuration,
  type Setting,
  type Settings,
  type Values,
} from './configuration/configuration.js';
export { type Counter, counter } from './counters/counter.js';
export { type RateLimit, type RateLimiter, rateLimiter } from './counters/rate-limiter.js';
export { type Isolation, type StmOptions, stm, type Tx } from './counters/stm.js';
export { discover } from './discovery/discover.js';
export {
  type GrpcResolver,
  type GrpcResolverConstructor,
  type GrpcResolverListener,
  grpcResolver,
} from './discovery/grpc-resolver.js';
export type { Instance } from './discovery/instance.js';
export { type RegisterOptions, type Registration, register } from './discovery/registry.js';
export { type Election, election, type Leadership } from './elections/election.js';
export { type Occurrence, type ScheduleOptions, schedule, type Timetable } from './elections/schedule.js';
export { type WhileLeaderOptions, whileLeader } from './elections/while-leader.js';
export { type Lock, lock, withLock } from './locks/lock.js';
export { readLock, writeLock } from './locks/rwlock.js';
export { type SemaphoreOptions, semaphore } from './locks/semaphore.js';
export { type PutElementOptions, type Queue, queue } from './queues/queue.js';
export type { QueueItem } from './queues/queue-item.js';
export type { HeldKey } from './sessions/held-key.js';
export type { AcquireOptions } from './sessions/queued-key.js';
export { openSession, type Session, type SessionOptions, type SessionOrTtl } from './sessions/session.js';
