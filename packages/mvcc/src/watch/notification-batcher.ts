import type { Clock } from '@kontiki/std';
import { NOTIFICATION_SCHEDULED, type WatcherTable } from './watcher-table.js';

/** Several watchers that are notified together. */
export interface NotificationSource {
  /** Adds the watchers to notify to `watchers` and sets {@link NOTIFICATION_SCHEDULED} on them. Must skip those that have it. */
  collectWatchers(watchers: number[]): void;
}

/** Notifies watchers after the current synchronous code, in one microtask for all of them. */
export class NotificationBatcher {
  readonly #table: WatcherTable;
  readonly #clock: Clock;
  readonly #notify: (watcher: number) => void;
  #watchers: number[] = [];
  #sources: NotificationSource[] = [];
  #isScheduled = false;
  #isPaused = false;

  constructor(table: WatcherTable, clock: Clock, notify: (watcher: number) => void) {
    this.#table = table;
    this.#clock = clock;
    this.#notify = notify;
  }

  schedule(watcher: number): void {
    if (this.#table.has(watcher, NOTIFICATION_SCHEDULED)) return;
    this.#table.set(watcher, NOTIFICATION_SCHEDULED);
    this.#watchers.push(watcher);
    this.#queueMicrotask();
  }

  /** Must be called once per source until its watchers have been collected. */
  scheduleAll(source: NotificationSource): void {
    this.#sources.push(source);
    this.#queueMicrotask();
  }

  /** Notifies nobody until the event loop has run. */
  pause(): void {
    if (this.#isPaused) return;
    this.#isPaused = true;
    const timer = this.#clock.after(0, () => {
      this.#isPaused = false;
      this.#queueMicrotask();
    });
    // A script may have nothing else to wait for.
    timer.ref?.();
  }

  #queueMicrotask(): void {
    if (this.#isScheduled || this.#isPaused) return;
    this.#isScheduled = true;
    queueMicrotask(this.#notifyAll);
  }

  readonly #notifyAll = (): void => {
    const watchers = this.#watchers;
    const sources = this.#sources;
    this.#watchers = [];
    this.#sources = [];
    this.#isScheduled = false;
    for (const source of sources) source.collectWatchers(watchers);
    let i = 0;
    try {
      while (i < watchers.length && !this.#isPaused) {
        const watcher = watchers[i++]!;
        this.#table.unset(watcher, NOTIFICATION_SCHEDULED);
        this.#notify(watcher);
      }
    } finally {
      // Paused, or a consumer threw, whose error surfaces as uncaught. The others are the first to be notified next.
      if (i < watchers.length) {
        this.#watchers = [...watchers.slice(i), ...this.#watchers];
        this.#queueMicrotask();
      }
    }
  };
}
