import type { Method } from '@kontiki/grpc';
import type { AsyncStateMachine, LogWriter, RecoveredLog } from '@kontiki/raft';

/** The places where requests are followed. Without `--enable-distributed-tracing` there is none of it, and no cost. */
export interface Tracing extends MemberTracing {
  /** Sends what is recorded. */
  close(): Promise<void>;
}

/** The part of a member: its calls, and the entries of traced requests, proposed by any member. */
export interface MemberTracing {
  /** Records each call of a method. */
  method(path: string, method: Method): Method;
  /** Records the time until an entry is durable. @param recovered  the log at the start */
  logWriter(writer: LogWriter, recovered?: RecoveredLog): LogWriter;
  /** Records the time in which an entry is applied. */
  stateMachine<Outcome>(machine: AsyncStateMachine<Outcome>): AsyncStateMachine<Outcome>;
}
