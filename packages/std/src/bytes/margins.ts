/*
 * A long request is wrapped in a few more bytes to become an entry of the log. With room for these around it, it need
 * not be copied.
 */
const BEFORE_BYTES = 8;
const AFTER_BYTES = 248;

/** The arrays whose margins nobody has taken. */
const unused = new WeakSet<Uint8Array>();

/** Needs Node. @returns an array that is not initialized, for {@link withMargins} */
export function allocateWithMargins(length: number): Uint8Array {
  const whole = Buffer.allocUnsafeSlow(BEFORE_BYTES + length + AFTER_BYTES);
  whole.fill(0, 0, BEFORE_BYTES).fill(0, BEFORE_BYTES + length);
  const bytes = new Uint8Array(whole.buffer, BEFORE_BYTES, length);
  unused.add(bytes);
  return bytes;
}

/**
 * @returns the bytes with so many zeros before and after them. It is a copy, except in the first call for an array of
 *   {@link allocateWithMargins} whose margins are wide enough
 */
export function withMargins(bytes: Uint8Array, before: number, after: number): Uint8Array {
  const length = before + bytes.length + after;
  if (before <= BEFORE_BYTES && after <= AFTER_BYTES && unused.delete(bytes))
    return new Uint8Array(bytes.buffer, bytes.byteOffset - before, length);
  const larger = new Uint8Array(length);
  larger.set(bytes, before);
  return larger;
}
