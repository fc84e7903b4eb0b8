import type { AuthOperation } from './auth-operation.js';
import { type Call, call, field } from './wire.js';

/** The gRPC call of an operation on users and roles. */
export function authCallOf(operation: AuthOperation): Call {
  switch (operation.kind) {
    case 'login':
      return call('Auth/Authenticate', [field(1, operation.name), field(2, operation.password)]);
    case 'authEnable':
      return call('Auth/AuthEnable', []);
    case 'authDisable':
      return call('Auth/AuthDisable', []);
    case 'authStatus':
      return call('Auth/AuthStatus', []);
    case 'userList':
      return call('Auth/UserList', []);
    case 'roleList':
      return call('Auth/RoleList', []);
    case 'userAdd': {
      const options = operation.noPassword ? ([3, [field(1, true)]] as const) : undefined;
      return call('Auth/UserAdd', [field(1, operation.name), field(2, operation.password), options]);
    }
    case 'changePassword':
      return call('Auth/UserChangePassword', [field(1, operation.name), field(2, operation.password)]);
    case 'userGet':
      return call('Auth/UserGet', [field(1, operation.name)]);
    case 'userDelete':
      return call('Auth/UserDelete', [field(1, operation.name)]);
    case 'grantRole':
      return call('Auth/UserGrantRole', [field(1, operation.name), field(2, operation.role)]);
    case 'revokeRole':
      return call('Auth/UserRevokeRole', [field(1, operation.name), field(2, operation.role)]);
    case 'roleGet':
      return call('Auth/RoleGet', [field(1, operation.role)]);
    case 'roleAdd':
      return call('Auth/RoleAdd', [field(1, operation.role)]);
    case 'roleDelete':
      return call('Auth/RoleDelete', [field(1, operation.role)]);
    case 'grantPermission': {
      const permission = [field(1, operation.type), field(2, operation.key), field(3, operation.end)];
      return call('Auth/RoleGrantPermission', [field(1, operation.role), [2, permission]]);
    }
    case 'revokePermission':
      return call('Auth/RoleRevokePermission', [
        field(1, operation.role),
        field(2, operation.key),
        field(3, operation.end),
      ]);
  }
}
