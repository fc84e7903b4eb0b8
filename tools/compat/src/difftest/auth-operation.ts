/** Operations on users and roles. */
export type AuthOperation =
  | { readonly kind: 'login'; readonly name: string; readonly password: string }
  | { readonly kind: 'authEnable' | 'authDisable' | 'authStatus' | 'userList' | 'roleList' }
  | { readonly kind: 'userAdd'; readonly name: string; readonly password: string; readonly noPassword: boolean }
  | { readonly kind: 'changePassword'; readonly name: string; readonly password: string }
  | { readonly kind: 'userGet' | 'userDelete'; readonly name: string }
  | { readonly kind: 'grantRole' | 'revokeRole'; readonly name: string; readonly role: string }
  | { readonly kind: 'roleGet' | 'roleAdd' | 'roleDelete'; readonly role: string }
  | {
      readonly kind: 'grantPermission';
      readonly role: string;
      /** 0: read, 1: write, 2: both. */
      readonly type: number;
      readonly key: string;
      readonly end: string;
    }
  | { readonly kind: 'revokePermission'; readonly role: string; readonly key: string; readonly end: string };

/** Operations that change permissions if they succeed. */
const CHANGES: ReadonlySet<string> = new Set<AuthOperation['kind']>([
  'authEnable',
  'authDisable',
  'userAdd',
  'changePassword',
  'userDelete',
  'grantRole',
  'revokeRole',
  'roleAdd',
  'roleDelete',
  'grantPermission',
  'revokePermission',
]);

export function changesRights({ kind }: { readonly kind: string }): boolean {
  return CHANGES.has(kind);
}
