import type { CallExecutor } from '../calls/call-executor.js';
import type { LeaseStream } from '../lease/stream.js';
import type { WatchStream } from '../watch/stream.js';

/** Shared by all stores and namespaces of a client. */
export interface Connection {
  readonly calls: CallExecutor;
  readonly watches: WatchStream;
  readonly leases: LeaseStream;
  /** Each watch takes one of a browser's few connections, which the renewals of leases need too. */
  readonly hasFewWatches?: boolean;
}
