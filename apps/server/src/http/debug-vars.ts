import { type HttpHandler, onlyGet } from '@kontiki/daemon/http';
import { readProcessStats } from '@kontiki/daemon/metrics';
import { shownCommandLine } from '@kontiki/daemon/process';
import type { FollowerStatus } from '@kontiki/raft';

export interface RaftStatus {
  readonly id: bigint;
  readonly term: number;
  /** 0 if this member has not voted in the term. */
  readonly vote: bigint;
  readonly commit: number;
  readonly lead: bigint;
  readonly raftState: 'StateFollower' | 'StateCandidate' | 'StateLeader' | 'StatePreCandidate';
  readonly applied: number;
  /** What the leader knows of each member. Empty on other members. */
  readonly followers: readonly FollowerStatus[];
}

/** `/debug/vars`: information about the process as JSON, one variable per line. It must not contain secrets. */
export function debugVarsHandler(
  raftStatus: () => RaftStatus,
  commandLine: readonly string[] = process.argv,
): HttpHandler {
  return onlyGet(() => {
    const memory = process.memoryUsage();
    const { id, term, vote, commit, lead, raftState, applied, followers } = raftStatus();
    const vars: Readonly<Record<string, unknown>> = {
      cmdline: shownCommandLine(commandLine),
      file_descriptor_limit: readProcessStats().maxFds ?? 0,
      // Go's names, where Node has an equivalent.
      memstats: {
        Alloc: memory.heapUsed,
        Sys: memory.rss,
        HeapAlloc: memory.heapUsed,
        HeapSys: memory.heapTotal,
        HeapInuse: memory.heapUsed,
      },
      'raft.status': {
        id: id.toString(16),
        term,
        vote: vote.toString(16),
        commit,
        lead: lead.toString(16),
        raftState,
        applied,
        progress: Object.fromEntries(followers.map(progressOf)),
        leadtransferee: '0',
      },
    };
    const lines = Object.entries(vars).map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`);
    return {
      status: 200,
      headers: { 'Content-Type': 'application/json; charset=utf-8' },
      body: `{\n${lines.join(',\n')}\n}\n`,
    };
  });
}

/** With the names of etcd, and `recentActive`: whether the member has replied lately. */
function progressOf({ id, match, next, state, active }: FollowerStatus): [string, object] {
  const name = `State${state[0]!.toUpperCase()}${state.slice(1)}`;
  return [id.toString(16), { match, next, state: name, recentActive: active }];
}
