import { hexId, type Member } from '@kontiki/cluster';
import { type HttpHandler, type HttpResponse, textResponse } from '@kontiki/daemon/http';
import { errors } from '@kontiki/proto';
import { ServerError } from '../errors.js';
import { toRpcError } from '../rpc/calls/errors.js';
import { membersJson } from './members.js';
import { peerErrorText } from './remote-text.js';

export interface PromotePorts {
  readonly clusterId: bigint;
  /** Must reject unless the holder of the token may change members. Default: everybody may. */
  authorize?(token: string | undefined): Promise<void>;
  /** Promotes a learner, as the leader. Resolves with all members; rejects with a ServerError if it is not possible. */
  promote(id: bigint): Promise<readonly Member[]>;
}

/** Prefix of the path. */
export const PROMOTE_PATH = '/members/promote/';

const MAX_ID = 2n ** 64n - 1n;

/** Handles `/members/promote/<decimal id>`, with which members forward a promotion, and the caller's token, to the leader. */
export function promoteHandler(ports: PromotePorts): HttpHandler {
  const headers = { 'X-Etcd-Cluster-ID': hexId(ports.clusterId) };
  return async ({ method, path, headers: given }): Promise<HttpResponse> => {
    if (method !== 'POST') return textResponse(405, 'Method Not Allowed', { Allow: 'POST' });
    const text = path.slice(PROMOTE_PATH.length);
    const id = /^\d{1,20}$/.test(text) ? BigInt(text) : undefined;
    if (id === undefined || id > MAX_ID) return textResponse(404, `member ${text} not found in cluster`, headers);
    try {
      await ports.authorize?.(given.authorization || undefined);
      const members = await ports.promote(id);
      return { status: 200, headers: { ...headers, 'Content-Type': 'application/json' }, body: membersJson(members) };
    } catch (error) {
      return errorResponse(error, headers);
    }
  };
}

function errorResponse(error: unknown, headers: Readonly<Record<string, string>>): HttpResponse {
  const condition = error instanceof ServerError ? error.condition : undefined;
  switch (condition) {
    case 'MemberNotFound':
      return textResponse(404, peerErrorText(condition), headers);
    case 'MemberNotLearner':
    case 'LearnerNotReady':
      return textResponse(412, peerErrorText(condition), headers);
    default: {
      const message = condition === undefined ? toRpcError(error).message : errors.rpcError(condition).message;
      return {
        status: 500,
        headers: { ...headers, 'Content-Type': 'application/json' },
        body: JSON.stringify({ message }),
      };
    }
  }
}
