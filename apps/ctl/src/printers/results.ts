import type { VerifyResult } from '@kontiki/datadir/offline';
import type { ClientsReport } from '@kontiki/diagnosis';
import type { kontiki, rpc } from '@kontiki/proto';
import type { BackupListing } from '../backup/listing.js';

interface WithResponse<Response> {
  readonly response: Response;
}

interface Named<Response> extends WithResponse<Response> {
  /** The user or role that the command was about. */
  readonly name: string;
}

interface Identified<Response> extends WithResponse<Response> {
  readonly id: bigint;
}

interface Granted<Response> extends WithResponse<Response> {
  readonly user: string;
  readonly role: string;
}

/** What commands print, by kind: the response of the server, and what of the request a line for people repeats. */
export interface Results {
  readonly put: WithResponse<rpc.PutResponse>;
  readonly get: WithResponse<rpc.RangeResponse> & { readonly isValueOnly?: boolean };
  readonly delete: WithResponse<rpc.DeleteRangeResponse>;
  readonly txn: WithResponse<rpc.TxnResponse>;
  readonly watch: WithResponse<rpc.WatchResponse>;
  readonly leaseGrant: WithResponse<rpc.LeaseGrantResponse>;
  readonly leaseRevoke: Identified<rpc.LeaseRevokeResponse>;
  readonly leaseKeepAlive: WithResponse<rpc.LeaseKeepAliveResponse>;
  readonly leaseTimeToLive: WithResponse<rpc.LeaseTimeToLiveResponse> & { readonly hasKeys: boolean };
  readonly leases: WithResponse<rpc.LeaseLeasesResponse>;
  readonly memberAdd: WithResponse<rpc.MemberAddResponse>;
  readonly memberRemove: Identified<rpc.MemberRemoveResponse>;
  readonly memberUpdate: Identified<rpc.MemberUpdateResponse>;
  readonly memberPromote: Identified<rpc.MemberPromoteResponse>;
  readonly memberList: WithResponse<rpc.MemberListResponse>;
  readonly rebuilds: WithResponse<kontiki.ListRebuildsResponse>;
  readonly usage: WithResponse<kontiki.MeasureUsageResponse> & { readonly quotas?: readonly kontiki.QuotaUsage[] };
  readonly clients: { readonly report: ClientsReport; readonly nowMs: number };
  readonly quotaList: WithResponse<kontiki.ListQuotasResponse>;
  readonly quotaChange: { readonly prefix: Uint8Array; readonly change: 'set' | 'deleted' };
  readonly endpointHealth: readonly EndpointHealth[];
  readonly endpointStatus: readonly EndpointResponse<rpc.StatusResponse>[];
  readonly endpointHashKv: readonly EndpointResponse<rpc.HashKVResponse>[];
  readonly snapshotStatus: SnapshotStatus;
  readonly fileHash: FileHash;
  readonly verification: Verification;
  readonly backup: BackupListing;
  readonly moveLeader: WithResponse<rpc.MoveLeaderResponse> & { readonly from: bigint; readonly to: bigint };
  readonly downgradeValidate: WithResponse<rpc.DowngradeResponse>;
  readonly downgradeEnable: WithResponse<rpc.DowngradeResponse>;
  readonly downgradeCancel: WithResponse<rpc.DowngradeResponse>;
  readonly alarm: WithResponse<rpc.AlarmResponse>;
  readonly authStatus: WithResponse<rpc.AuthStatusResponse>;
  readonly roleAdd: Named<rpc.AuthRoleAddResponse>;
  readonly roleGet: Named<rpc.AuthRoleGetResponse>;
  readonly roleDelete: Named<rpc.AuthRoleDeleteResponse>;
  readonly roleList: WithResponse<rpc.AuthRoleListResponse>;
  readonly roleGrantPermission: Named<rpc.AuthRoleGrantPermissionResponse>;
  readonly roleRevokePermission: Named<rpc.AuthRoleRevokePermissionResponse> & {
    readonly key: string;
    readonly rangeEnd: string;
  };
  readonly userAdd: Named<rpc.AuthUserAddResponse>;
  readonly userGet: Named<rpc.AuthUserGetResponse>;
  readonly userList: WithResponse<rpc.AuthUserListResponse>;
  readonly userChangePassword: WithResponse<rpc.AuthUserChangePasswordResponse>;
  readonly userGrantRole: Granted<rpc.AuthUserGrantRoleResponse>;
  readonly userRevokeRole: Granted<rpc.AuthUserRevokeRoleResponse>;
  readonly userDelete: Named<rpc.AuthUserDeleteResponse>;
}

export interface EndpointHealth {
  readonly endpoint: string;
  readonly isHealthy: boolean;
  /** As Go writes a duration; empty when the endpoint was never asked. */
  readonly took: string;
  readonly error: string;
}

/** What is in a snapshot. */
export interface SnapshotStatus {
  readonly hash: number;
  readonly revision: number;
  readonly totalKeys: number;
  readonly totalSize: number;
  readonly version: string;
}

/** The result of checking a data directory. */
export interface Verification extends VerifyResult {
  readonly dataDirectory: string;
}

/** The hash of the keys in a file. */
export interface FileHash {
  readonly hash: number;
  readonly hashRevision: number;
  readonly compactRevision: number;
}

export interface EndpointResponse<Response> {
  readonly endpoint: string;
  readonly response: Response;
}

/** How one format prints the kinds of results it has a form for. */
export type Renderers = { readonly [Kind in keyof Results]?: (result: Results[Kind]) => void };

export interface PrinterOptions {
  /** Bytes and ids in hexadecimal, where the format can show them so. */
  readonly isHex: boolean;
}
