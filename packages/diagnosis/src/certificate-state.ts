/*
 * The checks of a member's own report on its certificates, for both `doctor` and `cert check`.
 */

/** As `cluster init` and `cert replace-ca` name them. */
const MEMBER_NAME = 'kontiki-member';
const AUTHORITY_NAME = /^Kontiki CA [\da-f]{8}$/;

/** The last line of a report that has only this to object to. */
export const UNFINISHED_REPLACEMENT =
  'The replacement of the CA is not finished: certificates of the old CA still work.';

/** What a Kontiki member has loaded. All lists are empty for etcd. */
export interface CertificateState {
  /** `key` identifies the public key. */
  readonly expiries: readonly {
    readonly side: string;
    readonly kind: string;
    readonly name: string;
    readonly key: string;
  }[];
  /** Open connections, by the key of their CA. */
  readonly clients: readonly { readonly ca: string; readonly name: string }[];
}

export interface ReplacementSign {
  readonly kind: 'several-authorities' | 'old-connections';
  /** A sentence without its subject, the member. */
  readonly cause: string;
  readonly remedy: string;
}

/** The sign that a member is within a replacement of the CA, so that a leaked key may still work. */
export function findReplacement({ expiries, clients }: CertificateState): ReplacementSign | undefined {
  const authorities = expiries.filter(({ side, kind }) => side === 'client' && kind === 'ca');
  // Clusters that were set up with other tools may trust several CAs permanently.
  const hasFolder = expiries.some(({ name }) => name === MEMBER_NAME || AUTHORITY_NAME.test(name));
  if (hasFolder && authorities.length > 1) {
    return {
      kind: 'several-authorities',
      cause: `trusts several CAs: ${namesOf(authorities)}`,
      remedy: 'run `kontikictl cert check --dir cluster` with your cluster folder, which names the next step',
    };
  }
  const old = authorities.length === 1 ? clients.filter(({ ca }) => ca !== authorities[0]!.key) : [];
  if (old.length === 0) return undefined;
  return {
    kind: 'old-connections',
    cause: `still serves connections with certificates of a CA that it no longer trusts: ${namesOf(old)}`,
    remedy: 'restart these members one at a time, which closes the connections',
  };
}

function namesOf(all: readonly { readonly name: string }[]): string {
  return all.map(({ name }) => JSON.stringify(name)).join(', ');
}
