import { BinaryWriter } from '@kontiki/proto';
import { WatchCancelRequestTag, WatchRequestTag } from '@kontiki/proto/tags';
import type { CallExecutor } from '../calls/call-executor.js';
import { ReconnectingStream } from '../calls/reconnecting-stream.js';
import type { EtcdError } from '../errors.js';
import { WatchSession } from '../policy/watch-session.js';
import type { WireRange } from '../values/key.js';
import { type ReadHead, readWatchHead, type WatchFields, writeCreate } from '../wire/watch-response.js';
import { StateReads } from './state-reads.js';

/** A watch on the shared stream. */
export interface WatchConsumer {
  readonly span: WireRange;
  readonly fields: Omit<WatchFields, 'id' | 'next'>;
  /** All events after `revision` will be delivered. */
  created(revision: number): void;
  /**
   * Processes a response with events. The consumer has had those before `next`.
   * @returns the last revision that is complete; `undefined` if fragments are missing
   */
  events(message: Uint8Array, head: ReadHead, next: number): number | undefined;
  /** All events up to `revision` were delivered. */
  progress(revision: number, message: Uint8Array): void;
  /** The stream was closed and will be reopened. Discard incomplete fragments: they are sent again. */
  interrupted(error: EtcdError): void;
  /** There will be no further events. @param message  the response that has canceled the watch, if any */
  ended(error: EtcdError, message?: Uint8Array): void;
}

const WATCH = '/etcdserverpb.Watch/Watch';

/** All watches of a client on one stream. A slow reader pauses only its own watch. */
export class WatchStream {
  readonly stateReads: StateReads;
  readonly #session: WatchSession<WatchConsumer> = new WatchSession();
  readonly #stream: ReconnectingStream;
  /** The response because of which the stream is being closed. */
  #refusal: Uint8Array | undefined;

  constructor(calls: CallExecutor) {
    this.stateReads = new StateReads(calls);
    this.#stream = new ReconnectingStream(calls, WATCH, {
      isNeeded: () => this.#session.size > 0,
      opened: () => this.#flush(),
      received: (messages) => {
        for (const message of messages) this.#received(message);
        this.#flush();
      },
      closed: (error, isFinal) => this.#onStreamClosed(error, isFinal),
    });
    calls.history.onChange((error) => {
      for (const consumer of this.#session.positioned) {
        this.remove(consumer);
        consumer.ended(error);
      }
    });
  }

  /** @param next  the first revision wanted; 0: the one after the latest */
  add(consumer: WatchConsumer, next: number): void {
    this.#session.add(consumer, next);
    this.#stream.ensureOpen();
    this.#flush();
  }

  remove(consumer: WatchConsumer): void {
    this.#session.remove(consumer);
    this.#flush();
    this.#stream.release();
  }

  pause(consumer: WatchConsumer): void {
    this.#session.pause(consumer);
  }

  resume(consumer: WatchConsumer): void {
    this.#session.resume(consumer);
    this.#flush();
  }

  /** For a consumer that is interrupted: it continues after the latest revision, without the events it has missed. */
  skipMissed(consumer: WatchConsumer): void {
    this.#session.skipMissed(consumer);
  }

  /** Requests a progress notification for all watches. The server sends none while a watch is unsynced. */
  requestProgress(): void {
    this.#session.requestProgress();
    this.#flush();
  }

  #received(message: Uint8Array): void {
    const head = readWatchHead(message);
    const update = this.#session.received(head);
    switch (update.kind) {
      case 'created':
        update.watch.created(update.revision);
        break;
      case 'events': {
        const delivered = update.watch.events(message, head, update.next);
        if (delivered !== undefined) this.#session.delivered(update.watch, delivered);
        break;
      }
      case 'progress':
        for (const consumer of update.watches) consumer.progress(update.revision, message);
        break;
      case 'ended':
        update.watch.ended(update.error, message);
        break;
      case 'stream-failed':
        this.#refusal = message.slice();
        throw Object.assign(new Error(update.failure.message), update.failure);
    }
  }

  #onStreamClosed(error: EtcdError, isFinal: boolean): void {
    this.#session.streamClosed();
    for (const consumer of this.#session.watches) {
      if (isFinal) this.#session.remove(consumer);
      if (isFinal) consumer.ended(error, this.#refusal);
      else consumer.interrupted(error);
    }
    this.#refusal = undefined;
  }

  #flush(): void {
    if (!this.#stream.isOpen) return;
    for (const request of this.#session.requests()) {
      const writer = new BinaryWriter();
      if (request.kind === 'create') {
        const { span, fields } = request.watch;
        writeCreate(writer, span, { ...fields, id: request.id, next: request.next });
      } else if (request.kind === 'cancel')
        writer
          .tag(WatchRequestTag.cancelRequest)
          .fork()
          .tag(WatchCancelRequestTag.watchId)
          .int64Number(request.id)
          .join();
      else writer.tag(WatchRequestTag.progressRequest).fork().join();
      this.#stream.send(writer.finish());
    }
  }
}
