/** The port for password hashes. Hashing is deliberately slow and must not block the calling thread. */
export interface Passwords {
  /**
   * Must return a different hash each time. So hash before the change is replicated: all members must store the same hash.
   * @throws AuthError TRY_LATER; RangeError if the password is longer than the algorithm uses
   */
  hash(password: string): Promise<string>;

  /**
   * If `hash` is undefined, must take the same time and return false.
   * @throws AuthError TRY_LATER
   */
  verify(password: string, hash: string | undefined): Promise<boolean>;

  /** Resolves after all running calls. */
  close(): Promise<void>;
}

/** bcrypt ignores all further bytes. */
export const PASSWORD_BYTES_MAX = 72;
