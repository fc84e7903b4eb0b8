import { hexId } from '@kontiki/cluster';
import { type HttpHandler, textResponse } from '@kontiki/daemon/http';

/**
 * Followed by `<member>/<revision>`: the hexadecimal id of the corrupt member, and the revision at which that was found.
 * The path is not one of etcd, whose members respond with 404.
 */
export const CORRUPT_PATH = '/members/corrupt/';

export interface CorruptionReportPorts {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  onContradicted(revision: number): void;
}

/** Handles the POST with which the leader tells this member that a majority of the voters has other data. */
export function corruptionReportHandler({ clusterId, memberId, onContradicted }: CorruptionReportPorts): HttpHandler {
  return ({ method, path, headers }) => {
    if (method !== 'POST') return textResponse(405, 'Method Not Allowed');
    if (headers['x-etcd-cluster-id'] !== hexId(clusterId)) return textResponse(412, 'cluster ID mismatch');
    const [, member, revision] = /^([0-9a-f]{1,16})\/(\d{1,15})$/.exec(path.slice(CORRUPT_PATH.length)) ?? [];
    // After a replacement, another member responds at the address.
    if (member !== hexId(memberId)) return textResponse(404, 'no such member at this address');
    onContradicted(Number(revision));
    return textResponse(200, 'ok');
  };
}
