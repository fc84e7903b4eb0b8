import { type MessageFns, rpc } from '@kontiki/proto';
import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';
import type { PrinterOptions, Renderers } from './results.js';

/** The response as the server encodes it, and nothing else. */
export function protobufRenderers({ stdout }: Host, _options: PrinterOptions): Renderers {
  const encoded =
    <Response>({ encode }: MessageFns<Response>) =>
    ({ response }: { readonly response: Response }): void =>
      stdout.writeBytes(encode(response).finish());
  /** Of a response about a lease etcdctl prints the header alone. */
  const header = ({ response }: { readonly response: { readonly header: rpc.ResponseHeader | undefined } }): void => {
    if (response.header !== undefined) stdout.writeBytes(rpc.ResponseHeader.encode(response.header).finish());
  };
  return {
    put: encoded(rpc.PutResponse),
    get: encoded(rpc.RangeResponse),
    delete: encoded(rpc.DeleteRangeResponse),
    txn: encoded(rpc.TxnResponse),
    watch: ({ response }) => encoded(rpc.WatchResponse)({ response: { ...response, watchId: 0n, cancelReason: '' } }),
    leaseGrant: header,
    leaseRevoke: () => {
      throw new Exit(ExitCode.BadFeature, 'marshal unsupported for type *clientv3.LeaseRevokeResponse');
    },
    leaseKeepAlive: header,
    leaseTimeToLive: header,
    leases: header,
    memberAdd: encoded(rpc.MemberAddResponse),
    memberRemove: encoded(rpc.MemberRemoveResponse),
    memberUpdate: encoded(rpc.MemberUpdateResponse),
    memberPromote: encoded(rpc.MemberPromoteResponse),
    memberList: encoded(rpc.MemberListResponse),
    moveLeader: encoded(rpc.MoveLeaderResponse),
    downgradeValidate: encoded(rpc.DowngradeResponse),
    downgradeEnable: encoded(rpc.DowngradeResponse),
    downgradeCancel: encoded(rpc.DowngradeResponse),
    alarm: encoded(rpc.AlarmResponse),
    authStatus: encoded(rpc.AuthStatusResponse),
    roleAdd: encoded(rpc.AuthRoleAddResponse),
    roleGet: encoded(rpc.AuthRoleGetResponse),
    roleDelete: encoded(rpc.AuthRoleDeleteResponse),
    roleList: encoded(rpc.AuthRoleListResponse),
    roleGrantPermission: encoded(rpc.AuthRoleGrantPermissionResponse),
    roleRevokePermission: encoded(rpc.AuthRoleRevokePermissionResponse),
    userAdd: encoded(rpc.AuthUserAddResponse),
    userGet: encoded(rpc.AuthUserGetResponse),
    userList: encoded(rpc.AuthUserListResponse),
    userChangePassword: encoded(rpc.AuthUserChangePasswordResponse),
    userGrantRole: encoded(rpc.AuthUserGrantRoleResponse),
    userRevokeRole: encoded(rpc.AuthUserRevokeRoleResponse),
    userDelete: encoded(rpc.AuthUserDeleteResponse),
  };
}
