import type { Identity } from '@kontiki/auth';

/** What admission needs of a call. `UnaryCall` in `rpc/service.ts` describes the members. */
export interface WriteCall {
  readonly message: Uint8Array;
  readonly traceField?: Uint8Array | undefined;
  readonly startedMs: number;
  readonly deadlineMs?: number;
  readonly by: Identity | undefined;
  readonly cancelled: boolean;
  onCancel(callback: () => void): void;
  admitAgain(): Promise<void>;
  detachRequest(): void;
}
