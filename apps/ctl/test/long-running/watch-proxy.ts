import type { MessageStream } from '@kontiki/client';
import { rpc } from '@kontiki/proto';

/** Sits between the applications and the members, on every watch stream. */
export class WatchProxy {
  /** Every request to create a watch. */
  readonly created: { readonly key: string; readonly startRevision: number }[] = [];
  /** Like etcd's gRPC proxy: until a compacted watch is canceled, later watches of its key receive no events. */
  keepsCompacted = false;

  intercept(stream: MessageStream): MessageStream {
    const keys = new Map<bigint, string>();
    const compacted = new Set<bigint>();
    const deaf = new Set<bigint>();
    const sent = ({ requestUnion: request }: rpc.WatchRequest): void => {
      if (request?.$case === 'cancelRequest') compacted.delete(request.value.watchId);
      if (request?.$case !== 'createRequest') return;
      const { watchId, startRevision } = request.value;
      const key = Buffer.from(request.value.key).toString();
      this.created.push({ key, startRevision });
      keys.set(watchId, key);
      if (this.keepsCompacted && [...compacted].some((id) => keys.get(id) === key)) deaf.add(watchId);
    };
    const isPassedOn = ({ watchId, compactRevision, created }: rpc.WatchResponse): boolean => {
      if (compactRevision > 0) compacted.add(watchId);
      return created || !deaf.has(watchId);
    };
    return {
      send: (message) => {
        sent(rpc.WatchRequest.decode(message));
        return stream.send(message);
      },
      receive: async () => {
        for (;;) {
          const messages = (await stream.receive())?.filter((each) => isPassedOn(rpc.WatchResponse.decode(each)));
          if (messages?.length !== 0) return messages;
        }
      },
      drained: () => stream.drained(),
      end: () => stream.end(),
      cancel: () => stream.cancel(),
    };
  }
}
