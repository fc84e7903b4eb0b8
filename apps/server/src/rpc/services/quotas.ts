import { AuthError, type AuthErrorCode } from '@kontiki/auth';
import { RpcError } from '@kontiki/daemon/grpc';
import { prefix as below, type Key } from '@kontiki/mvcc';
import { errors, kontiki } from '@kontiki/proto';
import { header } from '@kontiki/rules';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import { quotePrefix } from '../../admission/errors.js';
import type { Account } from '../../admission/quotas/account.js';
import type { QuotaTable } from '../../admission/quotas/quota-table.js';
import { compareRecords, encodeRecord, type Limits, type QuotaRecord } from '../../admission/quotas/records.js';
import type { Parts } from '../../member-parts.js';
import { type Service, service, type UnaryCall } from '../service.js';

const { InvalidArgument, FailedPrecondition, NotFound } = errors.GrpcCode;
const MAX_PREFIX_BYTES = 1024;

type Member = Parts<'consensus' | 'store' | 'auth' | 'users' | 'membersWithoutQuotas'>;

/** Changes have passed a read barrier before their authorization. */
export function quotasService(member: Member, table: QuotaTable): Service {
  const currentHeader = (): ReturnType<typeof header> => header(member.consensus, member.store.revision);
  /** Oldest first: if they are deleted in this order, an interruption brings no earlier limits back. */
  const recordsOf = (prefix: Key): readonly QuotaRecord[] =>
    table.records.filter((record) => record.prefix === prefix).sort((a, b) => compareRecords(b, a));
  const remove = async (records: readonly Pick<QuotaRecord, 'role'>[], call: UnaryCall): Promise<void> => {
    for (const { role } of records)
      await member.users.manage({ authRoleDelete: { role } }, call).catch(ignore('ROLE_NOT_FOUND'));
  };
  return service(kontiki.QuotasDefinition, {
    async set({ quota }, call) {
      const { prefix, limits } = checkQuota(quota);
      const conflict = nestingError(table, prefix);
      if (conflict !== undefined) throw conflict;
      const role = encodeRecord({ prefix, limits, generation: (recordsOf(prefix).at(-1)?.generation ?? 0) + 1 });
      await member.users.manage({ authRoleAdd: { name: role } }, call).catch(ignore('ROLE_EXISTS'));
      // Another call may have set a nested prefix meanwhile.
      const lateConflict = nestingError(table, prefix);
      await remove(lateConflict === undefined ? recordsOf(prefix).slice(0, -1) : [{ role }], call);
      if (lateConflict !== undefined) throw lateConflict;
      return { header: currentHeader() };
    },

    async delete(request, call) {
      const prefix = toLatin1(request.prefix);
      const records = recordsOf(prefix);
      if (records.length === 0)
        throw new RpcError(NotFound, `${quotePrefix(prefix)} has no quota: "kontikictl quota list" shows the prefixes`);
      await remove(records, call);
      return { header: currentHeader() };
    },

    async list({ local, checkMembers }, call) {
      const notEnforcedBy = checkMembers ? await member.membersWithoutQuotas() : [];
      if (!local) await member.consensus.readBarrier();
      await call.admitAgain();
      const quotas = table.accounts.filter(({ prefix }) => mayRead(member, call, prefix)).map(usageOf);
      return { header: currentHeader(), quotas, notEnforcedBy };
    },
  });
}

function checkQuota(quota: kontiki.Quota | undefined): { readonly prefix: Key; readonly limits: Limits } {
  if (quota === undefined || quota.prefix.length === 0 || quota.prefix.length > MAX_PREFIX_BYTES)
    throw new RpcError(InvalidArgument, `a quota needs a prefix of 1 to ${MAX_PREFIX_BYTES} bytes`);
  const { prefix, ...limits } = quota;
  const values = Object.values(limits);
  if (!values.every((value) => Number.isSafeInteger(value) && value >= 0))
    throw new RpcError(InvalidArgument, 'the limits of a quota must be between 0 and 2^53');
  if (values.every((value) => value === 0))
    throw new RpcError(InvalidArgument, 'a quota needs at least one limit: to remove all, delete the quota');
  return { prefix: toLatin1(prefix), limits };
}

function nestingError({ records }: QuotaTable, prefix: Key): RpcError | undefined {
  const other = records
    .map((record) => record.prefix)
    .find((each) => each !== prefix && (each.startsWith(prefix) || prefix.startsWith(each)));
  if (other === undefined) return undefined;
  return new RpcError(
    FailedPrecondition,
    `quotas cannot nest, and ${quotePrefix(other)} has one: delete that quota, or choose another prefix`,
  );
}

/** For a step that a concurrent call has already made. */
function ignore(code: AuthErrorCode): (error: unknown) => void {
  return (error) => {
    if (!(error instanceof AuthError && error.code === code)) throw error;
  };
}

function mayRead({ auth }: Member, { by }: UnaryCall, prefix: Key): boolean {
  try {
    auth.checkSessionPermission(by, 'read', below(prefix));
    return true;
  } catch (error) {
    if (error instanceof AuthError && error.code === 'DENIED') return false;
    throw error;
  }
}

function usageOf({ prefix, limits, total: { keys, bytes, isExact } }: Account): kontiki.QuotaUsage {
  return { quota: { prefix: fromLatin1(prefix), ...limits }, keys, bytes: Math.max(0, bytes), counting: !isExact };
}
