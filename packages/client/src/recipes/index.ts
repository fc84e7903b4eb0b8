/**
 * Locks, elections, barriers, queues and other recipes for distributed systems.
 *
 * @packageDocumentation
 */

export { type Barrier, type BarrierParticipant, barrier, type DoubleBarrierOptions, doubleBarrier } from './barrier.js';
export {
  type Configuration,
  type ConfigurationOptions,
  configuration,
  type Setting,
  type Settings,
  type Values,
} from './configuration.js';
export { type Counter, counter } from './counter.js';
export { discover } from './discover.js';
export { type Election, election, type Leadership } from './election.js';
export {
  type GrpcResolver,
  type GrpcResolverConstructor,
  type GrpcResolverListener,
  grpcResolver,
} from './grpc-resolver.js';
export type { HeldKey } from './held-key.js';
export type { Instance } from './instance.js';
export { type Lock, lock, withLock } from './lock.js';
export { type PutElementOptions, type Queue, queue } from './queue.js';
export type { QueueItem } from './queue-item.js';
export type { AcquireOptions } from './queued-key.js';
export { type RateLimit, type RateLimiter, rateLimiter } from './rate-limiter.js';
export { type RegisterOptions, type Registration, register } from './registry.js';
export { readLock, writeLock } from './rwlock.js';
export { type Occurrence, type ScheduleOptions, schedule, type Timetable } from './schedule.js';
export { type SemaphoreOptions, semaphore } from './semaphore.js';
export { openSession, type Session, type SessionOptions, type SessionOrTtl } from './session.js';
export { type Isolation, type StmOptions, stm, type Tx } from './stm.js';
export type { WaitOptions } from './wait-limit.js';
export { type WhileLeaderOptions, whileLeader } from './while-leader.js';
