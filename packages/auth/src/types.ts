/** A key as a latin1 string: one character per byte. */
export type Key = string;

export type Access = 'read' | 'write';

/** `[start, end)`; null is greater than every key. */
export interface KeyRange {
  readonly start: Key;
  readonly end: Key | null;
  /** True only if `start` is the only key of the range, which is checked faster then. */
  readonly single?: boolean;
}

/** A permission in etcd's form. It is identified by `key` and `rangeEnd`. */
export interface Permission {
  readonly type: Access | 'readwrite';
  readonly key: Key;
  /** Empty: only `key`. One byte 0x00: `key` and all greater keys. Otherwise the end of the range, exclusive. */
  readonly rangeEnd: Key;
}

export interface Role {
  readonly name: string;
  /** Sorted by key. */
  readonly permissions: readonly Permission[];
}

export interface User {
  readonly name: string;
  /** Result of {@link Passwords.hash}; empty if there is none. */
  readonly passwordHash: string;
  /** Whether the user can only be authenticated by a certificate. */
  readonly noPassword: boolean;
  /** Sorted. */
  readonly roles: readonly string[];
}

/** An authenticated user. */
export interface Identity {
  readonly user: string;
  /** The {@link AuthState.revision} at the time of the authentication. */
  readonly revision: number;
}

/** The replicated state. */
export interface AuthContent {
  readonly enabled: boolean;
  readonly revision: number;
  readonly users: readonly User[];
  readonly roles: readonly Role[];
}
