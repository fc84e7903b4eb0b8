/** The addresses of clients. */
export { addressOf } from './address-prefix.js';
export { remoteAddressOf } from './remote-address.js';
