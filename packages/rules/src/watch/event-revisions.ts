import type { Event } from '@kontiki/mvcc';
import { KeyValueTag } from '@kontiki/proto/tags';
import { assert, VarintReader } from '@kontiki/std';

const varint = new VarintReader();

/** The revision of an event. `event.kv` would decode all its fields, and keep them in memory. */
export function revisionOf({ encodedKv }: Event): number {
  for (let at = 0; ;) {
    const tag = encodedKv[at];
    const value = varint.read(encodedKv, at + 1, encodedKv.length);
    assert(value >= 0, 'an event has a revision');
    if (tag === KeyValueTag.modRevision) return value;
    at = tag === KeyValueTag.key ? varint.end + value : varint.end;
  }
}

/** The events of one response, and the revision in its header. */
export interface ResponseEvents {
  revision: number;
  readonly events: Event[];
}

/** Makes one group of the events up to `mergedRevision`, and one of each later revision. */
export function groupByRevision(events: readonly Event[], mergedRevision: number): readonly ResponseEvents[] {
  const groups: ResponseEvents[] = [];
  let group: ResponseEvents | undefined;
  for (const event of events) {
    const revision = revisionOf(event);
    if (group === undefined || (revision > group.revision && revision > mergedRevision)) {
      group = { revision, events: [event] };
      groups.push(group);
    } else {
      group.revision = revision;
      group.events.push(event);
    }
  }
  return groups;
}
