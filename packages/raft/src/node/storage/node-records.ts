import type { SingleChange } from '../../membership/change.js';
import { NO_NODE, type NodeId } from '../../types.js';
import { CommandSessions } from '../commands/command-sessions.js';
import { ByteReader, ByteWriter } from '../encoding/bytes.js';

/**
 * What a node replicates beside the caller's state: the first block of each snapshot.
 *
 * The id of the cluster is the address of member 0. Members with version 1 of the protocol, which know no such id, thus keep it
 * and pass it on in their snapshots.
 */
export class NodeRecords {
  readonly sessions: CommandSessions = new CommandSessions();
  /** By id; only of members that were added with an address. */
  readonly addresses: Map<NodeId, string> = new Map();
  /** Never used again: a member that returns with an empty disk could break its promises. */
  readonly removed: Set<NodeId> = new Set();

  /** Throws RaftError INVALID_MESSAGE. */
  static decode(bytes: Uint8Array): NodeRecords {
    const [records, from] = [new NodeRecords(), new ByteReader(bytes)];
    records.sessions.read(from);
    for (let count = from.number(); count > 0; count--) records.addresses.set(from.id(), from.text());
    for (const id of from.ids()) records.removed.add(id);
    from.end();
    return records;
  }

  /** Those of a cluster that has no history yet. */
  static of(clusterId: string): NodeRecords {
    const records = new NodeRecords();
    records.addresses.set(NO_NODE, clusterId);
    return records;
  }

  /** Undefined until the entry of {@link setClusterId} is applied. */
  get clusterId(): string | undefined {
    return this.addresses.get(NO_NODE);
  }

  encode(): Uint8Array {
    const to = new ByteWriter();
    this.sessions.write(to);
    to.number(this.addresses.size);
    for (const [id, address] of this.addresses) to.id(id).text(address);
    return to.ids([...this.removed]).finish();
  }
}

/** The change that gives the cluster its id. It has no effect on the members. */
export function setClusterId(clusterId: string, id: bigint): SingleChange {
  return {
    kind: 'change',
    id,
    step: { action: 'update', node: NO_NODE },
    context: new TextEncoder().encode(clusterId),
  };
}
