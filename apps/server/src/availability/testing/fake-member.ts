import { Deferred } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import type { TroubleKind } from '../../observability/trouble.js';
import { type ArrivingCall, Availability } from '../availability.js';
import type { GateState } from '../client-gate.js';
import type { Origin } from '../decide.js';
import { rowOf } from '../method-table.js';

export const ELECTION_MS = 1000;

export interface FakeCall {
  /** `waiting`, `served`, or the message of the error that has refused or ended it. */
  state: string;
  cancel(): void;
}

/** The parts of a member that {@link Availability} reads. A test changes the fields, and then calls {@link notify}. */
export class FakeMember {
  readonly clock: ManualClock = new ManualClock();
  gateState: GateState = 'serving';
  isLearner = false;
  isReadReplica = false;
  isOnlyVoter = false;
  hasLeader = true;
  isBehind = false;
  isRemoved = false;
  applied = 0;
  readonly troubles: Set<TroubleKind> = new Set();
  /** A call waits for those that are present. */
  readonly waits: Map<'room' | 'barrier' | 'snapshot', Deferred<void>> = new Map();
  readonly availability: Availability;
  readonly #listeners: (() => void)[] = [];

  constructor(hasLeader = true) {
    this.hasLeader = hasLeader;
    const self = this;
    const onChange = (listener: () => void): void => void this.#listeners.push(listener);
    const parts = {
      consensus: {
        get servesClients() {
          return !self.isLearner || self.isReadReplica;
        },
        get isOutOfService() {
          return self.troubles.size > 0 && !self.isOnlyVoter;
        },
        get isVoter() {
          return !self.isLearner;
        },
        get isRemoved() {
          return self.isRemoved;
        },
        get isOnlyVoter() {
          return self.isOnlyVoter;
        },
        get hasLeader() {
          return self.hasLeader;
        },
        get isCurrent() {
          return !self.waits.has('barrier');
        },
        raft: () => ({ applied: this.applied }),
        readBarrier: () => this.waits.get('barrier')!.promise,
        onLeader(listener: (hasLeader: boolean) => void) {
          let hadLeader = self.hasLeader;
          onChange(() => {
            if (hadLeader !== self.hasLeader) listener(self.hasLeader);
            hadLeader = self.hasLeader;
          });
        },
      },
      trouble: { has: (kind: TroubleKind) => this.troubles.has(kind), onChange },
      store: {
        get paused() {
          return self.waits.get('snapshot')?.promise;
        },
      },
      emergencyCompaction: { waitForRoom: () => this.waits.get('room')?.promise },
    };
    const gate = {
      get state() {
        return self.gateState;
      },
      get refusal() {
        return `not serving (${self.gateState})`;
      },
      onChange,
    };
    const lag = {
      get isBehind() {
        return self.isBehind;
      },
      onBehind: onChange,
    };
    this.availability = new Availability(parts as never, gate, lag, { clock: this.clock, electionMs: ELECTION_MS });
  }

  notify(): void {
    for (const listener of this.#listeners) listener();
  }

  beginWait(kind: 'room' | 'barrier' | 'snapshot'): void {
    this.waits.set(kind, new Deferred());
  }

  /** Opens a call as its transport does. It stays open until it is cancelled or ended. */
  open(
    method: { readonly path: string; readonly responseStream: boolean },
    { origin = 'grpc', requiresLeader = false }: { readonly origin?: Origin; readonly requiresLeader?: boolean } = {},
  ): FakeCall {
    const callbacks: (() => void)[] = [];
    const opened = { state: 'waiting', cancel: () => callbacks.splice(0).forEach((callback) => void callback()) };
    const isOpen = (): boolean => opened.state === 'waiting' || opened.state === 'served';
    const end = (error: unknown): void => void (isOpen() && (opened.state = (error as Error).message));
    const serve = (): void => void (isOpen() && (opened.state = 'served'));
    const onCancel = (callback: () => void): void => void callbacks.push(callback);
    const call: ArrivingCall = {
      origin,
      metadata: () => String(requiresLeader),
      cancelled: false,
      onCancel,
      stream: method.responseStream ? { end, onEnd: onCancel } : undefined,
    };
    try {
      const waiting = this.admit(method.path, call, end);
      if (waiting === undefined) serve();
      else waiting.then(serve, end);
    } catch (error) {
      end(error);
    }
    return opened;
  }

  admit(path: string, call: ArrivingCall, end: (error: Error) => void): Promise<void> | undefined {
    const { availability } = this;
    const { origin } = call;
    const rejection = availability.rejectionOf(rowOf(path), origin);
    if (rejection !== undefined) throw rejection;
    if (origin === 'json' || origin === 'console')
      call.onCancel(availability.track(rowOf(path), { origin, isStream: false, requiresLeader: false }, { end }));
    return availability.admit(rowOf(path), call, () => {});
  }
}
