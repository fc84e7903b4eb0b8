import { hexId, type MinorVersion, parseMinorVersion } from '@kontiki/cluster';
import { withReason } from '@kontiki/daemon/log';
import type { Logger } from '@kontiki/std';

export interface MemberVersionsOptions {
  readonly logger: Logger;
  /** All members, including this one and learners. */
  members(): readonly { readonly id: bigint }[];
  /** Server version of a member, as `/version` reports it. Must settle; rejects if the member does not respond. */
  versionOf(id: bigint): Promise<string>;
}

/** Queries the server versions of all members. */
export class MemberVersions {
  readonly #options: MemberVersionsOptions;
  /** Members without a valid response in the last round. Each is logged once. */
  #unavailable: ReadonlySet<bigint> = new Set();

  constructor(options: MemberVersionsOptions) {
    this.#options = options;
  }

  /** @returns one version for each member; `undefined` if there was no valid response */
  async query(): Promise<readonly (MinorVersion | undefined)[]> {
    const { logger, members, versionOf } = this.#options;
    const unavailable = new Set<bigint>();
    const versions = await Promise.all(
      members().map(async ({ id }) => {
        try {
          const text = await versionOf(id);
          const version = parseMinorVersion(text);
          if (version === undefined) throw new Error(`"${text}" is not a version`);
          return version;
        } catch (error) {
          unavailable.add(id);
          if (!this.#unavailable.has(id)) {
            logger.warn(
              'cannot tell the version of a member',
              withReason('peer-unavailable', { 'remote-member-id': hexId(id), error: String(error) }),
            );
          }
          return undefined;
        }
      }),
    );
    this.#unavailable = unavailable;
    return versions;
  }
}
