import {
  type ActionOptions,
  type Phase,
  type Plan,
  type Report,
  resumePlan,
  runPlan,
  type Store,
  type Write,
  writesOf,
} from '@kontiki/transfer';
import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { GatewayError } from '../api/gateway.js';
import { type ActionNote, keepNotes, type NoteStorage, takeNotes } from './action-notes.js';

/** Progress is drawn so often. A frame for each transaction would take a quarter of the browser's time. */
const PROGRESS_MS = 200;

export interface Progress {
  readonly phase: Phase;
  readonly done: number;
  readonly total: number;
}

/** What the user has confirmed. */
export interface Confirmed extends Pick<ActionNote, 'kind' | 'subject'> {
  readonly plan: Plan;
  /** Called if no step is left while the dialog of the action is open. */
  readonly onComplete?: (() => void) | undefined;
}

/** An action that runs, or that has ended with something to decide. */
export interface Action extends Confirmed {
  /** `undefined` unless it runs. */
  readonly progress: Signal<Progress | undefined>;
  /** Of the last run that has ended. */
  readonly report: Signal<Report | undefined>;
  /** As far as the page knows, in keys. */
  count: Pick<Report, 'done' | 'total'>;
  stop: AbortController;
}

/** What _Undo_ would take back; `undefined` if it is not offered. */
export function undoableWrites(kind: Action['kind'], { doneSteps, unknown }: Report): readonly Write[] | undefined {
  if (!['delete', 'import', 'move', 'restore'].includes(kind) || unknown > 0) return undefined;
  const writes = writesOf(doneSteps);
  return writes.length > 0 ? writes : undefined;
}

export interface ActionPorts {
  /** With the present login. */
  store(): Store;
  user(): string;
  /** Is told what the server has refused. */
  report(error: GatewayError): void;
  readonly storage: NoteStorage;
}

/** The actions on many keys. They belong to the session: no dialog, page or login has to stay for them to go on. */
export class Actions {
  readonly #ports: ActionPorts;
  readonly #all = signal<readonly Action[]>([]);
  readonly #notes = signal<readonly ActionNote[]>([]);
  readonly #endings = signal(0);
  /** The action whose dialog is open. */
  readonly opened: Signal<Action | undefined> = signal();

  constructor(ports: ActionPorts) {
    this.#ports = ports;
  }

  get all(): ReadonlySignal<readonly Action[]> {
    return this.#all;
  }

  /** Of the last action that has left nothing to decide, and of those that an earlier page has left unfinished. */
  get notes(): ReadonlySignal<readonly ActionNote[]> {
    return this.#notes;
  }

  /** Counts the runs that have ended: keys have to be read again. */
  get endings(): ReadonlySignal<number> {
    return this.#endings;
  }

  get isRunning(): boolean {
    return this.#all.peek().some(({ progress }) => progress.peek() !== undefined);
  }

  /** Runs a plan, and opens its dialog. Does not reject. */
  start(confirmed: Confirmed): Promise<void> {
    const count = { done: 0, total: confirmed.plan.count };
    const action: Action = { ...confirmed, progress: signal(), report: signal(), count, stop: new AbortController() };
    this.#all.value = [...this.#all.peek(), action];
    this.#notes.value = this.#notes.peek().filter(({ isCut }) => isCut);
    this.opened.value = action;
    return this.#run(action, (store, options) => runPlan(store, action.plan, options));
  }

  /** Goes on from the report that the user sees. Does not reject. */
  async resume(action: Action, choice: Parameters<typeof resumePlan>[2]): Promise<void> {
    if (action.progress.peek() !== undefined) return;
    await this.#run(action, (store, options) => resumePlan(store, action.report.peek()!, choice, options));
  }

  dismiss(item: Action | ActionNote): void {
    this.#all.value = this.#all.peek().filter((each) => each !== item);
    this.#notes.value = this.#notes.peek().filter((each) => each !== item);
    if (this.opened.peek() === item) this.opened.value = undefined;
  }

  /** Stops and forgets all actions, because the page or the login ends. Their user is told next time how far they came. */
  leave(): void {
    const open = this.#all.peek().map(({ kind, subject, count }) => ({ kind, subject, ...count, isCut: true }));
    keepNotes(this.#ports.storage, this.#ports.user(), open);
    for (const { stop } of this.#all.peek()) stop.abort();
    this.#all.value = [];
    this.#notes.value = [];
    this.opened.value = undefined;
  }

  /** Shows what {@link leave} has kept for the present user. */
  enter(): void {
    this.#notes.value = [...this.#notes.peek(), ...takeNotes(this.#ports.storage, this.#ports.user())];
  }

  async #run(action: Action, run: (store: Store, options: ActionOptions) => Promise<Report>): Promise<void> {
    action.stop = new AbortController();
    action.progress.value = { phase: 'checking', done: 0, total: 0 };
    let latest = action.progress.peek();
    const timer = setInterval(() => (action.progress.value = latest), PROGRESS_MS);
    const report = await run(this.#ports.store(), {
      signal: action.stop.signal,
      onProgress(phase, done, total) {
        if (phase === 'writing') action.count = { done, total };
        const isNewPhase = phase !== latest?.phase;
        latest = { phase, done, total };
        if (isNewPhase) action.progress.value = latest;
      },
    });
    clearInterval(timer);
    const { ending, error, done, total, changed, changedSince } = report;
    action.count = { done, total };
    action.report.value = report;
    action.progress.value = undefined;
    this.#endings.value++;
    if (!this.#all.peek().includes(action)) return;
    if (error instanceof GatewayError) this.#ports.report(error);
    if (ending !== 'complete') return;
    if (this.opened.peek() === action && done > 0) action.onComplete?.();
    if (changed.length > 0 || changedSince?.length !== 0) return;
    this.dismiss(action);
    this.#notes.value = [
      ...this.#notes.peek(),
      {
        kind: action.kind,
        subject: action.subject,
        done,
        total,
        isCut: false,
        writes: undoableWrites(action.kind, report),
      },
    ];
  }
}
