/* Lease ids as `@kontiki/transfer` has them: hexadecimal, and empty for none. */

export function leaseIdOf(hex = ''): bigint {
  return BigInt.asIntN(64, BigInt(`0x0${hex}`));
}

export function leaseHexOf(id: bigint): string {
  return id === 0n ? '' : BigInt.asUintN(64, id).toString(16);
}
