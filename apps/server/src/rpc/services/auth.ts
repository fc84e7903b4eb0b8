import { addressOf } from '@kontiki/daemon/address';
import { rpc } from '@kontiki/proto';
import { header, type Reply, type Request } from '@kontiki/rules';
import type { Logger } from '@kontiki/std';
import type { Parts } from '../../member-parts.js';
import { logFailedLogin, logManagement } from '../diagnostics/auth-log.js';
import { type Service, service, type UnaryCall } from '../service.js';
import type { ClientTable } from './clients/client-table.js';

export function authService(member: Parts<'consensus' | 'users'>, logger: Logger, clients: ClientTable): Service {
  const manage = async <R extends Reply>(request: Request, call: UnaryCall): Promise<R> => {
    const reply = (await member.users.manage(request, call)) as R;
    logManagement(request, call.by, logger);
    return { ...reply, header: header(member.consensus, reply.header?.revision) };
  };
  return service(rpc.AuthDefinition, {
    async authenticate(request, call) {
      const login = member.users.login(request, addressOf(call.peer), () => call.cancelled);
      login.catch((error: unknown) =>
        logFailedLogin(request, call.peer, error, logger, member.users.exists(request.name)),
      );
      const { token, reply } = await login;
      clients.loggedIn(call, request.name);
      return { token, header: header(member.consensus, reply.header?.revision) };
    },
    authEnable: (authEnable, call) => manage({ authEnable }, call),
    authDisable: (authDisable, call) => manage({ authDisable }, call),
    authStatus: (authStatus, call) => manage({ authStatus }, call),
    userAdd: (authUserAdd, call) => manage({ authUserAdd }, call),
    userGet: (authUserGet, call) => manage({ authUserGet }, call),
    userList: (authUserList, call) => manage({ authUserList }, call),
    userDelete: (authUserDelete, call) => manage({ authUserDelete }, call),
    userChangePassword: (authUserChangePassword, call) => manage({ authUserChangePassword }, call),
    userGrantRole: (authUserGrantRole, call) => manage({ authUserGrantRole }, call),
    userRevokeRole: (authUserRevokeRole, call) => manage({ authUserRevokeRole }, call),
    roleAdd: (authRoleAdd, call) => manage({ authRoleAdd }, call),
    roleGet: (authRoleGet, call) => manage({ authRoleGet }, call),
    roleList: (authRoleList, call) => manage({ authRoleList }, call),
    roleDelete: (authRoleDelete, call) => manage({ authRoleDelete }, call),
    roleGrantPermission: (authRoleGrantPermission, call) => manage({ authRoleGrantPermission }, call),
    roleRevokePermission: (authRoleRevokePermission, call) => manage({ authRoleRevokePermission }, call),
  });
}
