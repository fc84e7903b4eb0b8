import { setTimeout as sleep } from 'node:timers/promises';
import { type Exit, type ServerProcess, until } from '@kontiki-tools/harness';

/** The end of a process, which must come by itself. @throws Error with the end of its log when it does not */
export async function ended(server: ServerProcess): Promise<Exit> {
  const late = sleep(20_000).then(() => Promise.reject(new Error(`it has not ended:\n${server.log()}`)));
  return Promise.race([server.exited, late]);
}

/** Call it before a watch begins. @returns what waits until the server has confirmed that watch */
export async function nextWatch(server: ServerProcess): Promise<() => Promise<unknown>> {
  const responses = async (): Promise<number> => {
    const metrics = await (await fetch(`${server.clientUrl}/metrics`)).text();
    return Number(
      /^grpc_server_msg_sent_total\{grpc_method="Watch",grpc_service="etcdserverpb.*\} (.+)$/m.exec(metrics)?.[1] ?? 0,
    );
  };
  const before = await responses();
  return () => until(async () => (await responses()) > before, 'the watch');
}
