/** The addresses of clients. */
export { addressOf } from './address-prefix.js';
