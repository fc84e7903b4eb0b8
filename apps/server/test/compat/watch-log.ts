import { rpc } from '@kontiki/proto';
import type { Client, RawAnswer, RawCallOptions, RawStream } from '@kontiki-tools/harness';

/** Without what differs between two clusters, or with the time. */
export function comparable(value: unknown, ...ignored: readonly string[]): unknown {
  const replace = (name: string, field: unknown): unknown => {
    if (['clusterId', 'memberId', 'raftTerm', 'token', ...ignored].includes(name)) return undefined;
    if (name === 'TTL') return Math.sign(field as number);
    return typeof field === 'bigint' ? String(field) : field;
  };
  return JSON.parse(JSON.stringify(value, replace));
}

/** What a watch stream has received. The order of different watchers and the division into responses are free. */
export class WatchLog {
  readonly created: unknown[] = [];
  /** Events and the cancellation, by id. */
  readonly byWatcher: Map<bigint, unknown[]> = new Map();
  /** The revision up to which each open watcher is known to have all events. */
  readonly open: Map<bigint, number> = new Map();
  /** Each response about progress, with the events before it. */
  readonly progress: { readonly revision: number; readonly seen: unknown }[] = [];
  readonly compacted: { readonly id: bigint; readonly known: number; readonly compactRevision: number }[] = [];
  ended: RawAnswer | undefined;
  readonly stream: RawStream;

  constructor(client: Client, by: RawCallOptions) {
    const { path } = rpc.WatchDefinition.methods.watch;
    this.stream = client.raw.duplex(path, (message) => this.#take(rpc.WatchResponse.decode(message)), by);
    void this.stream.ended.then((ended) => Object.assign(this, { ended }));
  }

  get seen(): unknown {
    return comparable({ created: this.created, byWatcher: [...this.byWatcher] });
  }

  send(request: Parameters<typeof rpc.WatchRequest.fromPartial>[0]['requestUnion']): void {
    this.stream.send(rpc.WatchRequest.encode(rpc.WatchRequest.fromPartial({ requestUnion: request })).finish());
  }

  #take(response: rpc.WatchResponse): void {
    const { watchId: id, created, canceled, cancelReason, compactRevision, events, header } = response;
    if (created) {
      this.created.push(response);
      if (canceled) return;
      this.byWatcher.set(id, []);
      this.open.set(id, 0);
    } else if (id === -1n) this.progress.push({ revision: header!.revision, seen: this.seen });
    else if (canceled) {
      if (compactRevision > 0) {
        this.compacted.push({ id, known: this.open.get(id)!, compactRevision });
        // As clients do. Until then etcd reports no progress on the stream.
        this.send({ $case: 'cancelRequest', value: { watchId: id } });
      }
      this.byWatcher.get(id)!.push({ cancelReason, compactRevision });
      this.open.delete(id);
    } else {
      this.byWatcher.get(id)!.push(...events);
      this.open.set(id, events.at(-1)!.kv!.modRevision);
    }
  }
}
