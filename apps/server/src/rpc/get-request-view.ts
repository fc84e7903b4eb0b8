/** Tags of the fields of a RangeRequest. */
const KEY = 0x0a;
const LIMIT = 0x18;
const SERIALIZABLE = 0x38;

/** The offset of the key in an encoded RangeRequest for the current entry of one key. Reused: each {@link read} overwrites it. */
export class GetRequestView {
  keyStart = 0;
  keyEnd = 0;
  isSerializable = false;

  /** @returns false if the request has no key, asks for anything else or is invalid: use the full decoder then */
  read(data: Uint8Array): boolean {
    if (data.length < 3 || data[0] !== KEY) return false;
    let at = 2;
    let length = data[1]!;
    if (length >= 0x80) {
      const high = data[at++]!;
      if (high >= 0x80) return false;
      length = (length & 0x7f) | (high << 7);
    }
    this.keyStart = at;
    this.keyEnd = at += length;
    this.isSerializable = false;
    for (; at + 1 < data.length && data[at + 1]! < 0x80; at += 2) {
      if (data[at] === SERIALIZABLE) this.isSerializable = data[at + 1] !== 0;
      // No limit is below one key. Kubernetes sends 1.
      else if (data[at] !== LIMIT) return false;
    }
    return length > 0 && at === data.length;
  }
}
