/** The assembled crc-folding.wat, which explains the method and the layout of the memory. */
export const MODULE_BASE64: string =
  'AGFzbQEAAAABDQJgBH9/f38AYAJ/fwACTAUJZGlzdGFuY2VzATADfwAJZGlzdGFuY2VzATEDfwAJZGlzdGFuY2VzATIDfwAJZGlzdGFuY2VzATMDfwAJZGlzdGFuY2VzATQDfwADBAMAAAEFBAEBAQEHEQIGbWVtb3J5AgAEZm9sZAACCqgCA5gBAQZ/IAAgAmohBCABIABrIQEgASADIwRsayEFIAEgAyMDbGshBiABIAMjAmxrIQcgASADIwFsayEIIAEgAyMAbGshCQNAIAAgAP0ABAAgACAFav0ABAD9USAAIAZq/QAEAP1RIAAgB2r9AAQA/VEgACAIav0ABAD9USAAIAlq/QAEAP1R/QsEACAAQRBqIQAgACAESQ0ACwtAAQN/IAMjBGwhBCACIARrIQUgASAFaiEGIAAgBiAE/AoAACABIAEgBSADEAAgBkEAIAT8CwAgACAGIAQgAxAAC0sAQYDAAEGAwAAoAgAgAXM2AgAgAEGAwABNBEBBgOADQYDAACAAQQEQAQVBgIADQYDAACAAQRAQAUGA4ANBgIADIwRBBHRBARABCws=';

/** Shortens a message without changing its CRC remainder. */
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
    imports: object,
  ) => { readonly exports: { readonly memory: { readonly buffer: ArrayBuffer }; readonly fold: Folding['fold'] } };
};

/**
 * @param distances  from the highest exponent of a multiple of the polynomial to its five others, ascending
 * @returns undefined if the module cannot run here
 */
export function createFolding(distances: readonly [number, number, number, number, number]): Folding | undefined {
  try {
    const bytes = Uint8Array.from(atob(MODULE_BASE64), (character) => character.charCodeAt(0));
    const { memory, fold } = new WebAssembly.Instance(new WebAssembly.Module(bytes), { distances }).exports;
    const input = new Uint8Array(memory.buffer, 0x2000, 0x8000);
    const zeros = -distances[4] & 15;
    return { input, output: new DataView(memory.buffer, 0xf000 - zeros, zeros + distances[4]), fold };
  } catch {
    // There is no WebAssembly or no SIMD, a content security policy forbids it, or the address space is limited.
    return undefined;
  }
}
