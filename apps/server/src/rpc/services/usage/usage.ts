import { RpcError } from '@kontiki/daemon/grpc';
import type { Amount, UsageEntry } from '@kontiki/mvcc';
import { errors, kontiki } from '@kontiki/proto';
import { header } from '@kontiki/rules';
import { measuredRange } from '@kontiki/rules/internal';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import type { Parts } from '../../../member-parts.js';
import type { RangeScheduler } from '../../../reads/range-scheduler.js';
import { type Service, service } from '../../service.js';
import type { RecentRevisions } from './recent-revisions.js';

export interface UsageDependencies {
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  readonly recentRevisions: Pick<RecentRevisions, 'window'>;
}

const { KEY, FOLDER, REST } = kontiki.UsageEntry_Kind;
const KINDS = { key: KEY, folder: FOLDER, rest: REST } as const;

/** It reads what this member has, so it works without a leader and while the database is full. */
export function usageService(
  member: Parts<'consensus' | 'store'>,
  { scheduler, recentRevisions }: UsageDependencies,
): Service {
  return service(kontiki.UsageDefinition, {
    measure(request, call) {
      const cancelled = new AbortController();
      call.onCancel(() => cancelled.abort(new RpcError(errors.GrpcCode.Canceled, 'context canceled')));
      return scheduler.run(call.client, async (pause) => {
        const { window } = recentRevisions;
        const options = {
          prefix: toLatin1(request.prefix),
          separator: toLatin1(request.separator),
          from: measuredRange(request).start,
          ...(window && { sinceRevision: window.sinceRevision }),
        };
        const { revision, entries } = await member.store.scan.usage(options, cancelled.signal, pause);
        const converted = entries.map(fromEntry);
        // Other requests get a turn before the response is encoded.
        await pause();
        // Permissions may have changed during the read.
        call.reauthorize();
        return {
          header: header(member.consensus, revision),
          entries: converted,
          windowMs: window?.durationMs ?? 0,
        };
      });
    },
  });
}

function fromEntry({ kind, key, current, history, written }: UsageEntry): kontiki.UsageEntry {
  return {
    kind: KINDS[kind],
    key: fromLatin1(key),
    current: fromAmount(current),
    history: fromAmount(history),
    written: fromAmount(written),
  };
}

function fromAmount({ count, bytes, isEstimate }: Amount): kontiki.Amount {
  return { count, bytes, estimated: isEstimate };
}
