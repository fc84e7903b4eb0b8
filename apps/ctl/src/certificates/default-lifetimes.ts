/*
 * These are apart from the code that signs, so that `cert check` does not load the certificate library.
 */
export const DEFAULT_VALID_MS: number = 365 * 86_400_000;
/** The lifetime of a certificate that lasts as long as its CA. */
export const UNTIL_CA_EXPIRES: number = Number.POSITIVE_INFINITY;
