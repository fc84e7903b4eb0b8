import type { kontiki, rpc } from '@kontiki/proto';
import type { VerifyResult } from 'kontiki/offline';
import type { BackupListing } from '../backup/listing.js';

interface Answer<Response> {
  readonly response: Response;
}

interface Named<Response> extends Answer<Response> {
  /** Of the user or role the command was about. */
  readonly name: string;
}

interface Identified<Response> extends Answer<Response> {
  readonly id: bigint;
}

interface Granted<Response> extends Answer<Response> {
  readonly user: string;
  readonly role: string;
}

/** What commands print, by kind: the response of the server, and what of the request a line for people repeats. */
export interface Results {
  readonly put: Answer<rpc.PutResponse>;
  readonly get: Answer<rpc.RangeResponse> & { readonly isValueOnly?: boolean };
  readonly delete: Answer<rpc.DeleteRangeResponse>;
  readonly txn: Answer<rpc.TxnResponse>;
  readonly watch: Answer<rpc.WatchResponse>;
  readonly leaseGrant: Answer<rpc.LeaseGrantResponse>;
  readonly leaseRevoke: Identified<rpc.LeaseRevokeResponse>;
  readonly leaseKeepAlive: Answer<rpc.LeaseKeepAliveResponse>;
  readonly leaseTimeToLive: Answer<rpc.LeaseTimeToLiveResponse> & { readonly hasKeys: boolean };
  readonly leases: Answer<rpc.LeaseLeasesResponse>;
  readonly memberAdd: Answer<rpc.MemberAddResponse>;
  readonly memberRemove: Identified<rpc.MemberRemoveResponse>;
  readonly memberUpdate: Identified<rpc.MemberUpdateResponse>;
  readonly memberPromote: Identified<rpc.MemberPromoteResponse>;
  readonly memberList: Answer<rpc.MemberListResponse>;
  readonly rebuilds: Answer<kontiki.ListRebuildsResponse>;
  readonly endpointHealth: readonly EndpointHealth[];
  readonly endpointStatus: readonly EndpointAnswer<rpc.StatusResponse>[];
  readonly endpointHashKv: readonly EndpointAnswer<rpc.HashKVResponse>[];
  readonly snapshotStatus: SnapshotStatus;
  readonly fileHash: FileHash;
  readonly verification: Verification;
  readonly backup: BackupListing;
  readonly moveLeader: Answer<rpc.MoveLeaderResponse> & { readonly from: bigint; readonly to: bigint };
  readonly downgradeValidate: Answer<rpc.DowngradeResponse>;
  readonly downgradeEnable: Answer<rpc.DowngradeResponse>;
  readonly downgradeCancel: Answer<rpc.DowngradeResponse>;
  readonly alarm: Answer<rpc.AlarmResponse>;
  readonly authStatus: Answer<rpc.AuthStatusResponse>;
  readonly roleAdd: Named<rpc.AuthRoleAddResponse>;
  readonly roleGet: Named<rpc.AuthRoleGetResponse>;
  readonly roleDelete: Named<rpc.AuthRoleDeleteResponse>;
  readonly roleList: Answer<rpc.AuthRoleListResponse>;
  readonly roleGrantPermission: Named<rpc.AuthRoleGrantPermissionResponse>;
  readonly roleRevokePermission: Named<rpc.AuthRoleRevokePermissionResponse> & {
    readonly key: string;
    readonly rangeEnd: string;
  };
  readonly userAdd: Named<rpc.AuthUserAddResponse>;
  readonly userGet: Named<rpc.AuthUserGetResponse>;
  readonly userList: Answer<rpc.AuthUserListResponse>;
  readonly userChangePassword: Answer<rpc.AuthUserChangePasswordResponse>;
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

/** Of the keys in a file. */
export interface Verification extends VerifyResult {
  readonly dataDirectory: string;
}

export interface FileHash {
  readonly hash: number;
  readonly hashRevision: number;
  readonly compactRevision: number;
}

export interface EndpointAnswer<Response> {
  readonly endpoint: string;
  readonly response: Response;
}

/** How one format prints the kinds of results it has a form for. */
export type Renderers = { readonly [Kind in keyof Results]?: (result: Results[Kind]) => void };

export interface PrinterOptions {
  /** Bytes and ids in hexadecimal, where the format can show them so. */
  readonly isHex: boolean;
}
