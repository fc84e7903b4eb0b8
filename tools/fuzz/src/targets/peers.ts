import type { Message } from '@kontiki/raft';
import { AppendDecoder, AppendEncoder, MessageDecoder, MessageEncoder, PeerError } from 'kontiki/internal';
import { refusal, type Target } from '../target.js';

const FRAME_MAX_BYTES = 1 << 20;
const [FROM, TO] = [1n, 2n];
const entry = (index: number): object => ({ kind: 'data', term: 3, index, data: Buffer.from(`entry ${index}`) });
const append = (prevIndex: number, count: number): Message & { readonly type: 'append' } =>
  ({
    type: 'append',
    from: FROM,
    to: TO,
    term: 3,
    prevIndex,
    prevTerm: 3,
    entries: Array.from({ length: count }, (_, i) => entry(prevIndex + 1 + i)),
    commit: prevIndex,
  }) as never;
const heartbeat: Message = { type: 'heartbeat', from: FROM, to: TO, term: 3, commit: 4, context: Buffer.from('read') };

/** Both raft streams from other members. The first byte of the input selects one, the second the size of the pieces. */
export const peers: Target = {
  name: 'peers',
  async seeds() {
    const appends = new AppendEncoder();
    const messages = new MessageEncoder();
    return [
      [Buffer.of(0, 7), appends.encode(append(4, 1)), appends.encode(append(5, 3)), appends.linkHeartbeat()],
      [Buffer.of(0, 200), appends.encode(append(1, 0)), appends.encode(append(1, 2))],
      [Buffer.of(1, 9), messages.encode(heartbeat), messages.linkHeartbeat(), messages.encode(append(4, 2))],
    ].map((parts) => Buffer.concat(parts.flat()));
  },
  async run(bytes) {
    const isAppends = (bytes[0] ?? 0) % 2 === 0;
    const size = 1 + (bytes[1] ?? 0);
    const decoder = isAppends ? new AppendDecoder(FROM, TO, FRAME_MAX_BYTES) : new MessageDecoder(FRAME_MAX_BYTES);
    let next: number | undefined;
    const check = (message: Message | undefined): void => {
      if (message?.type !== 'append') return;
      next = message.prevIndex;
      for (const { index } of message.entries)
        if (index !== ++next) throw new Error(`entry ${index} after ${next - 1}`);
    };
    try {
      for (let at = 2; at < bytes.length; at += size) decoder.push(bytes.subarray(at, at + size), check);
    } catch (error) {
      refusal(error, PeerError);
    }
  },
};
