import type { CertificateFields } from './certificate-fields.js';
import { derObjectId, Tag } from './der.js';
import { DerCursor } from './der-cursor.js';

const ANY_POLICY = derObjectId('2.5.29.32.0').subarray(2);
const INHIBIT_MAPPING = 0x81;

/**
 * Whether a mapping from or to `anyPolicy` takes effect. Nothing else about policies invalidates a chain that requires
 * no explicit policy.
 *
 * @param intermediates  with valid syntax, from the anchor down
 * @see RFC 5280 §6.1.4
 */
export function mapsAnyPolicy(intermediates: readonly CertificateFields[]): boolean {
  let mappingsLeft = Number.POSITIVE_INFINITY;
  for (const { policies, subject, issuer } of intermediates) {
    if (!open(policies.asserted)?.hasMore || mappingsLeft === 0) return false;
    for (const pair of open(policies.mappings)?.each() ?? []) {
      if ([pair.enter(Tag.ObjectId), pair.enter(Tag.ObjectId)].some(({ bytes }) => ANY_POLICY.equals(bytes)))
        return true;
    }
    if (!subject.equals(issuer)) mappingsLeft--;
    const constraints = open(policies.constraints);
    const limit = constraints?.isAt(INHIBIT_MAPPING) ? constraints.int64(INHIBIT_MAPPING) : -1;
    if (limit >= 0) mappingsLeft = Math.min(mappingsLeft, limit);
  }
  return false;
}

function open(extension: Uint8Array | undefined): DerCursor | undefined {
  return extension && new DerCursor(extension).enter();
}
