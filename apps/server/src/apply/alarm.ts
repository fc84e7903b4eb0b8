import { rpc } from '@kontiki/proto';
import { revisionHeader } from '@kontiki/rules/internal';
import type { State } from './state.js';

const { GET, ACTIVATE, DEACTIVATE } = rpc.AlarmRequest_AlarmAction;

export function applyAlarm(request: rpc.AlarmRequest, state: State): rpc.AlarmResponse {
  return { header: revisionHeader(state.store.revision), alarms: change(request, state) };
}

function change(request: rpc.AlarmRequest, { alarms }: State): rpc.AlarmMember[] {
  switch (request.action) {
    case GET:
      return [...alarms.list(request.alarm)];
    case ACTIVATE:
      return request.alarm === rpc.AlarmType.NONE ? [] : [alarms.activate(request.memberID, request.alarm)];
    case DEACTIVATE: {
      const deactivated = alarms.deactivate(request.memberID, request.alarm);
      return deactivated === undefined ? [] : [deactivated];
    }
    default:
      return [];
  }
}
