import type { Random } from '@kontiki/std';
import type { ProcessLifetime } from './process-lifetime.js';
import { chance, duration, type Range } from './random.js';
import type { Timeline } from './timeline.js';

export interface LinkQuality {
  /** Transfer time in milliseconds. If it varies, messages are reordered, unless `ordered` is set. */
  readonly delayMs: Range;
  /** Messages per thousand that take up to ten times as long. */
  readonly slowPerMille: number;
  /** Messages per thousand that are lost. */
  readonly lossPerMille: number;
  /** Messages per thousand that arrive twice. */
  readonly duplicatePerMille: number;
  /** Whether messages of a link arrive in order, as on a stream. */
  readonly ordered: boolean;
}

export const GOOD_LINK: LinkQuality = {
  delayMs: { min: 0.2, max: 1 },
  slowPerMille: 0,
  lossPerMille: 0,
  duplicatePerMille: 0,
  ordered: false,
};

export interface SendOptions {
  /** Never duplicate the message. */
  readonly once?: boolean;
  /** Additional transfer time in milliseconds, for large messages. */
  readonly extraMs?: number;
  /** Called once, when the message has arrived for the first time or was lost. */
  readonly onOutcome?: (delivered: boolean) => void;
}

interface Endpoint<Message> {
  readonly life: ProcessLifetime;
  readonly receive: (message: Message) => void;
}

interface Link {
  cut: boolean;
  quality: LinkQuality | undefined;
  /** Arrival time of the last message in flight. */
  busyUntilMs: number;
}

/**
 * Links between addresses, with separate delay, loss, duplication and cuts for each direction. Messages are delivered as the
 * same objects, so they must not be changed. The receiver is the process that is attached to the address on arrival.
 */
export class SimNetwork<Address, Message> {
  /** Default for all links. */
  quality: LinkQuality = GOOD_LINK;
  /** Whether a message is lost although its link is not cut. */
  loses: (from: Address, to: Address, message: Message) => boolean = () => false;
  /** Number of messages delivered, and lost, so far. */
  delivered = 0;
  lost = 0;

  readonly #timeline: Timeline;
  readonly #random: Random;
  readonly #endpoints: Map<Address, Endpoint<Message>> = new Map();
  readonly #links: Map<Address, Map<Address, Link>> = new Map();

  constructor(timeline: Timeline, random: Random) {
    this.#timeline = timeline;
    this.#random = random;
  }

  /** Makes a process the receiver of an address, until it ends or another is attached. */
  attach(address: Address, life: ProcessLifetime, receive: (message: Message) => void): void {
    this.#endpoints.set(address, { life, receive });
  }

  send(from: Address, to: Address, message: Message, options: SendOptions = {}): void {
    const link = this.#link(from, to);
    const quality = link.quality ?? this.quality;
    // Drawn even if the link is cut, so that a cut does not change the random sequence of other links.
    const lost = chance(this.#random, quality.lossPerMille);
    const twice = chance(this.#random, quality.duplicatePerMille);
    const delayMs = this.#delay(quality) + (options.extraMs ?? 0);
    if (lost || link.cut || this.loses(from, to, message)) {
      this.lost++;
      const { onOutcome } = options;
      if (onOutcome !== undefined) this.#timeline.after(delayMs, () => onOutcome(false));
      return;
    }
    this.#carry(link, delayMs, quality.ordered, to, message, options.onOutcome);
    if (twice && options.once !== true) {
      this.#carry(link, delayMs + this.#delay(quality), quality.ordered, to, message, undefined);
    }
  }

  /** Cuts one direction of a link, for messages in flight too. */
  cut(from: Address, to: Address): void {
    this.#link(from, to).cut = true;
  }

  /** Cuts all links between the groups, in both directions. */
  partition(...groups: readonly (readonly Address[])[]): void {
    for (const inside of groups) {
      for (const outside of groups) {
        if (inside === outside) continue;
        for (const from of inside) for (const to of outside) this.cut(from, to);
      }
    }
  }

  setQuality(from: Address, to: Address, quality: LinkQuality | undefined): void {
    this.#link(from, to).quality = quality;
  }

  isCut(from: Address, to: Address): boolean {
    return this.#link(from, to).cut;
  }

  /** Restores all links, with the default quality. */
  heal(): void {
    for (const links of this.#links.values()) {
      for (const link of links.values()) {
        link.cut = false;
        link.quality = undefined;
      }
    }
  }

  #carry(
    link: Link,
    delayMs: number,
    ordered: boolean,
    to: Address,
    message: Message,
    onOutcome: ((delivered: boolean) => void) | undefined,
  ): void {
    const now = this.#timeline.nowMs;
    const wait = ordered ? Math.max(delayMs, link.busyUntilMs - now) : delayMs;
    link.busyUntilMs = Math.max(link.busyUntilMs, now + wait);
    const event = this.#timeline.after(wait, () => {
      const endpoint = this.#endpoints.get(to);
      if (endpoint?.life.alive !== true || link.cut) {
        this.lost++;
        onOutcome?.(false);
        return;
      }
      const pausedMs = endpoint.life.pausedMs;
      if (pausedMs > 0) {
        // The message waits in the buffers of the machine until the process continues.
        this.#timeline.again(event, pausedMs);
        return;
      }
      this.delivered++;
      endpoint.receive(message);
      onOutcome?.(true);
    });
  }

  #delay(quality: LinkQuality): number {
    const delayMs = duration(this.#random, quality.delayMs);
    return chance(this.#random, quality.slowPerMille) ? delayMs * (2 + this.#random.int(9)) : delayMs;
  }

  #link(from: Address, to: Address): Link {
    const links = this.#links.getOrInsertComputed(from, () => new Map());
    return links.getOrInsertComputed(to, () => ({ cut: false, quality: undefined, busyUntilMs: 0 }));
  }
}
