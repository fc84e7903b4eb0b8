/** Certificates, their reloading, and handshakes. */
export { commonNameOf, keyIdOf, PeerCertificate, presentedWith } from './certificate.js';
export type { Purpose } from './certificate-extensions.js';
export { readFields } from './certificate-fields.js';
export { ChainVerifier } from './chain-verifier.js';
export { createTlsHandshaker } from './create-handshaker.js';
export { CredentialReloader, type CredentialReloaderOptions } from './credential-reloader.js';
export { readCertificates, readPair } from './credentials.js';
export { der, derObjectId, derTime, Tag } from './der.js';
export { asksForCertificates, type SideFlags, tlsSide, tlsVersions } from './flags.js';
export { TlsHandshaker } from './handshaker.js';
export { checkPermissions, isReadableByAll } from './key-permissions.js';
export type { Lifetime } from './lifetimes.js';
export type { TlsOptions, TlsSide } from './options.js';
export { pemText } from './pem.js';
export { privateKeyOf, publicKeyOf, readBytes, readPemFile } from './pem-file.js';
export { type DialTlsOptions, trustOnly } from './trust-only.js';
