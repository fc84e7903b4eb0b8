/**
 * Passwords and tokens for Node: bcrypt in a worker thread, random tokens with a table, and signed tokens.
 *
 * @packageDocumentation
 */

export { BcryptPasswords, type BcryptPasswordsOptions } from './adapters/bcrypt-passwords.js';
export { JWT_ALGORITHMS, type JwtAlgorithm, JwtTokens, type JwtTokensOptions } from './adapters/jwt-tokens.js';
export { type PendingToken, SimpleTokens, type SimpleTokensOptions } from './adapters/simple-tokens.js';
