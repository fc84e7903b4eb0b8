import { auth } from '@kontiki/proto';
import type { Request } from '@kontiki/rules';
import { contains, type Span, spanOf } from './key-model.js';
import { leavesOf, type Operation } from './transactions.js';

interface Grant {
  readonly role: string;
  readonly span: Span;
  readonly type: auth.Permission_Type;
}

/** Users and permissions at one index of the log. Never changed. */
export interface AuthModel {
  readonly isEnabled: boolean;
  readonly memberships: readonly { readonly user: string; readonly role: string }[];
  readonly grants: readonly Grant[];
}

export const NO_AUTH: AuthModel = { isEnabled: false, memberships: [], grants: [] };

/** @param request  one that has succeeded */
export function afterRequest(model: AuthModel, request: Request): AuthModel {
  const { memberships, grants } = model;
  const without = (role: string, { start, end }: Span): readonly Grant[] =>
    grants.filter((each) => each.role !== role || each.span.start !== start || each.span.end !== end);
  if (request.authEnable !== undefined) return { ...model, isEnabled: true };
  if (request.authDisable !== undefined) return { ...model, isEnabled: false };
  if (request.authUserGrantRole !== undefined) {
    return { ...model, memberships: [...memberships, request.authUserGrantRole] };
  }
  if (request.authUserRevokeRole !== undefined) {
    const { name, role } = request.authUserRevokeRole;
    return { ...model, memberships: memberships.filter((each) => each.user !== name || each.role !== role) };
  }
  if (request.authUserDelete !== undefined) {
    return { ...model, memberships: memberships.filter(({ user }) => user !== request.authUserDelete!.name) };
  }
  if (request.authRoleGrantPermission !== undefined) {
    const { name: role, perm } = request.authRoleGrantPermission;
    const span = spanOf(perm!);
    return { ...model, grants: [...without(role, span), { role, span, type: perm!.permType }] };
  }
  if (request.authRoleRevokePermission !== undefined) {
    const revoked = request.authRoleRevokePermission;
    return { ...model, grants: without(revoked.role, spanOf(revoked)) };
  }
  if (request.authRoleDelete !== undefined) {
    const isOther = ({ role }: { readonly role: string }): boolean => role !== request.authRoleDelete!.role;
    return { ...model, memberships: memberships.filter(isOther), grants: grants.filter(isOther) };
  }
  return model;
}

/** Ranges that only several grants cover together are not modelled. @param user  '' for a call without a token */
export function permits({ isEnabled, memberships, grants }: AuthModel, user: string, operation: Operation): boolean {
  const roles = memberships.filter((each) => each.user === user).map(({ role }) => role);
  if (!isEnabled || roles.includes('root')) return true;
  const { READ, WRITE, READWRITE } = auth.Permission_Type;
  const has = (wanted: auth.Permission_Type, { start, end }: Span): boolean =>
    grants.some(
      ({ role, span, type }) =>
        roles.includes(role) &&
        (type === wanted || type === READWRITE) &&
        contains(span, start) &&
        (end === undefined || (span.end !== undefined && end <= span.end)),
    );
  return leavesOf(operation).every((leaf) => {
    if (leaf.$case === 'requestTxn') return true;
    const span = spanOf(leaf.value);
    return leaf.$case === 'requestRange'
      ? has(READ, span)
      : has(WRITE, span) && (!leaf.value.prevKv || has(READ, span));
  });
}
