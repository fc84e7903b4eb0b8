import { rpc } from '@kontiki/proto';

export const NOSPACE: typeof rpc.AlarmType.NOSPACE = rpc.AlarmType.NOSPACE;
export const CORRUPT: typeof rpc.AlarmType.CORRUPT = rpc.AlarmType.CORRUPT;

/** Stores active alarms. Must write in the same batch as the entry that changes them. */
export interface AlarmStore {
  save(alarm: rpc.AlarmMember): void;
  remove(alarm: rpc.AlarmMember): void;
}

/** The active alarms of the cluster. Only applied requests change them, so they are equal on every member. */
export class Alarms {
  readonly #store: AlarmStore;
  /** By type, then by member id. */
  readonly #active = new Map<number, Map<bigint, rpc.AlarmMember>>();
  #count = 0;
  readonly #onChange: (alarm: rpc.AlarmMember, isActive: boolean) => void;

  constructor(
    store: AlarmStore,
    saved: Iterable<rpc.AlarmMember>,
    onChange: (alarm: rpc.AlarmMember, isActive: boolean) => void = () => {},
  ) {
    this.#store = store;
    this.#onChange = onChange;
    for (const alarm of saved) this.#add(alarm);
  }

  /** Has no effect if the alarm is active. */
  activate(memberID: bigint, alarm: rpc.AlarmType): rpc.AlarmMember {
    const active = this.#active.get(alarm)?.get(memberID);
    if (active !== undefined) return active;
    const added: rpc.AlarmMember = { memberID, alarm };
    this.#add(added);
    this.#store.save(added);
    return added;
  }

  /** @returns the alarm, or `undefined` if it was not active */
  deactivate(memberID: bigint, alarm: number): rpc.AlarmMember | undefined {
    const active = this.#active.get(alarm)?.get(memberID);
    if (active === undefined) return undefined;
    this.#active.get(alarm)?.delete(memberID);
    this.#count--;
    this.#store.remove(active);
    this.#onChange(active, false);
    return active;
  }

  /** @param alarm  0 for all types */
  list(alarm: number): readonly rpc.AlarmMember[] {
    const types = alarm === 0 ? [...this.#active.keys()].sort((a, b) => a - b) : [alarm];
    return types.flatMap((type) => [...(this.#active.get(type)?.values() ?? [])]);
  }

  has(alarm: number): boolean {
    return (this.#active.get(alarm)?.size ?? 0) > 0;
  }

  /** Whether one member has this alarm. */
  hasOf(memberID: bigint, alarm: number): boolean {
    return this.#active.get(alarm)?.has(memberID) === true;
  }

  /** Whether an alarm of any type is active. */
  get any(): boolean {
    return this.#count > 0;
  }

  /** Replaces all alarms by those of a snapshot, which are already stored. */
  restore(saved: Iterable<rpc.AlarmMember>): void {
    const before = this.list(0);
    this.#active.clear();
    this.#count = 0;
    for (const alarm of before) this.#onChange(alarm, false);
    for (const alarm of saved) this.#add(alarm);
  }

  #add(alarm: rpc.AlarmMember): void {
    this.#active.getOrInsert(alarm.alarm, new Map()).set(alarm.memberID, alarm);
    this.#count++;
    this.#onChange(alarm, true);
  }
}
