export interface TlsOptions {
  /** For accepted and dialled connections. */
  readonly versions: TlsVersions;
  readonly client: TlsSide;
  readonly peer: TlsSide;
  /** Whether clients of the addresses for metrics may connect from an address that their certificate does not name. */
  readonly skipsMetricsAddressCheck?: boolean;
  /** Whether the trusted CAs stay those of the start, as in etcd. */
  readonly keepsAuthorities?: boolean;
  readonly selfSignedYears: number;
  /** Whether keys may be in files that every user can read; `undefined` allows it with a warning. */
  readonly readableKeys: boolean | undefined;
}

export type TlsVersion = 'TLSv1.2' | 'TLSv1.3';

export interface TlsVersions {
  readonly min: TlsVersion;
  readonly max: TlsVersion;
  /** OpenSSL names, the preferred one first. */
  readonly ciphers: string;
}

/** Certificates for connections with clients, or with other members. */
export interface TlsSide {
  /** Certificate of the listeners. `self-signed` ones are created at the start. Required for secure addresses. */
  readonly certificate: KeyPairFiles | 'self-signed' | undefined;
  /** Client certificate of dialled connections. Default: `certificate`. */
  readonly dialCertificate: KeyPairFiles | undefined;
  /** PEM. Clients must have a certificate of one of these CAs; `undefined` accepts clients without one. */
  readonly trustedCaFile: string | undefined;
  readonly crlFile: string | undefined;
  /** The other side's certificate must have one of these names; `undefined` accepts any. */
  readonly allowedNames: { readonly kind: 'common name' | 'hostname'; readonly names: readonly string[] } | undefined;
  /** Whether the client's address must match the SANs of its certificate. */
  readonly checkAddress: boolean;
  /** Whether the common name of a client's certificate is its user. If not, a certificate only admits the connection. */
  readonly identifiesUsers?: boolean;
}

/** Both PEM. */
export interface KeyPairFiles {
  readonly certFile: string;
  readonly keyFile: string;
}
