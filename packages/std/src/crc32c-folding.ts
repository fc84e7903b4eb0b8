/** The assembled crc32c-folding.wat, which explains the method and the layout of the memory. */
export const MODULE_BASE64: string =
  'AGFzbQEAAAABDQJgBH9/f38AYAJ/fwADBAMAAAEFBAEBAQEHEQIGbWVtb3J5AgAEZm9sZAACCqgCA50BAQZ/IAAgAmohBCABIABrIQEgASADQdEBbGshBSABIANBwwFsayEGIAEgA0GqAWxrIQcgASADQZsBbGshCCABIANBwQBsayEJA0AgACAA/QAEACAAIAVq/QAEAP1RIAAgBmr9AAQA/VEgACAHav0ABAD9USAAIAhq/QAEAP1RIAAgCWr9AAQA/VH9CwQAIABBEGohACAAIARJDQALC0EBA38gA0HRAWwhBCACIARrIQUgASAFaiEGIAAgBiAE/AoAACABIAEgBSADEAAgBkEAIAT8CwAgACAGIAQgAxAAC0UAQYAgQYAgKAIAIAFzNgIAIABBgMAASQRAQYDgAkGAICAAQQEQAQVBgMACQYAgIABBEBABQYDgAkGAwAJBkBpBARABCws=';

/** Shortens a message without changing its CRC-32C remainder. */
export interface Folding {
  /** The caller copies the message to the start of this. */
  readonly input: Uint8Array;
  /** The shortened message, with leading zeros up to a multiple of 16 bytes. Its initial remainder is 0. */
  readonly output: DataView;
  /**
   * @param length  of the message, which must be longer than the output
   * @param remainder  of the bytes before the message
   */
  fold(length: number, remainder: number): void;
}

/** TypeScript declares this global only for browsers. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (
    module: object,
  ) => { readonly exports: { readonly memory: { readonly buffer: ArrayBuffer }; readonly fold: Folding['fold'] } };
};

/** @returns undefined if the module cannot run here */
export function createFolding(): Folding | undefined {
  try {
    const bytes = Uint8Array.from(atob(MODULE_BASE64), (character) => character.charCodeAt(0));
    const { memory, fold } = new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports;
    const input = new Uint8Array(memory.buffer, 0x1000, 0x8000);
    return { input, output: new DataView(memory.buffer, 0xb000 - 15, 15 + 209), fold };
  } catch {
    // There is no WebAssembly or no SIMD, a content security policy forbids it, or the address space is limited.
    return undefined;
  }
}
