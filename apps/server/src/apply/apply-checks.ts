import { type Alarms, CORRUPT, NOSPACE } from '@kontiki/cluster';
import {
  type Caller,
  CallerPermissions,
  checkRequestPermission,
  type PermissionState,
  type Request,
} from '@kontiki/rules';
import { ServerError } from '../errors.js';
import { costOfTxn } from './quota.js';

/**
 * A check that runs before a committed request is applied. Throws the error that the client gets. It must depend on
 * replicated state only, so that every member decides alike.
 */
export type ApplyCheck = (request: Request, state: PermissionState & { readonly alarms: Alarms }) => void;

/** While the data of the members differs, keys and leases cannot be written. */
const corrupt: ApplyCheck = (request, { alarms }) => {
  if (!alarms.has(CORRUPT)) return;
  if (
    request.put !== undefined ||
    request.deleteRange !== undefined ||
    request.txn !== undefined ||
    request.compaction !== undefined ||
    request.leaseGrant !== undefined ||
    request.leaseRevoke !== undefined
  ) {
    throw new ServerError('Corrupt');
  }
};

/** While a database exceeds its quota, requests that make it grow are rejected. */
const noSpace: ApplyCheck = (request, { alarms }) => {
  if (!alarms.has(NOSPACE)) return;
  if (
    request.put !== undefined ||
    request.leaseGrant !== undefined ||
    (request.txn !== undefined && costOfTxn(request.txn) > 0)
  ) {
    throw new ServerError('NoSpace');
  }
};

/** Checks the proposer's permissions again: they may have changed since the request was proposed. */
const permitted: ApplyCheck = (request, state) => {
  if (!state.auth.enabled) return;
  const { username: user = '', authRevision: revision = 0 } = request.header ?? {};
  checkRequestPermission(request, proposerOf(state, user, revision));
};

/** The caller that the header of an entry names. */
export function proposerOf(state: PermissionState, user: string, revision: number): Caller {
  return new CallerPermissions(state, user === '' ? undefined : { user, revision });
}

/** In the order of execution. */
export const applyChecks: readonly ApplyCheck[] = [corrupt, noSpace, permitted];
