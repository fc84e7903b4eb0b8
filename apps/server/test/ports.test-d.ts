/**
 * Where two packages meet, one declares a port and the other fits it by structure: each fit, in one line. Nothing runs
 * here; `npm run check` compiles it.
 */

import type { AlarmStore, MemberStore } from '@kontiki/cluster';
import type { AlarmsTable, LeasesTable, MembersTable, RaftLog } from '@kontiki/datadir';
import type * as mvcc from '@kontiki/mvcc';
import type { FileBackend } from '@kontiki/mvcc/files';
import type { kv } from '@kontiki/proto';
import type * as raft from '@kontiki/raft';
import type { LeaseStore } from '@kontiki/rules';
import type { Clock, FileSystem, Random } from '@kontiki/std';
import type { nodeFileSystem, systemClock, systemRandom } from '@kontiki/std/node';
import type { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expectTypeOf } from 'vitest';
import type { Outcome, ServerStateMachine } from '../src/apply/state-machine.js';
import type { MemberSnapshots } from '../src/storage/snapshots.js';

expectTypeOf<typeof systemClock>().toExtend<Clock>();
expectTypeOf<ManualClock>().toExtend<Clock>();
expectTypeOf<typeof systemRandom>().toExtend<Random>();
expectTypeOf<typeof nodeFileSystem>().toExtend<FileSystem>();
expectTypeOf<MemoryFileSystem>().toExtend<FileSystem>();

expectTypeOf<RaftLog>().toExtend<raft.LogWriter>();
expectTypeOf<MemberSnapshots>().toExtend<raft.SnapshotStore>();
expectTypeOf<ServerStateMachine>().toExtend<raft.AsyncStateMachine<Outcome>>();
expectTypeOf<FileBackend>().toExtend<mvcc.Backend>();

expectTypeOf<AlarmsTable>().toExtend<AlarmStore>();
expectTypeOf<LeasesTable>().toExtend<LeaseStore>();
expectTypeOf<MembersTable>().toExtend<MemberStore>();

// A read's key-values go into a response as they are.
expectTypeOf<mvcc.KeyValue>().toEqualTypeOf<kv.KeyValue>();
