import { Tag } from './der.js';
import { DerCursor } from './der-cursor.js';
import { pemBlocks, pemText } from './pem.js';

/**
 * Reads the serial numbers of certificate revocation lists, in DER or PEM. Like etcd, it ignores issuers and
 * signatures: the file itself is trusted.
 *
 * @returns in the form of {@link serialOf}
 * @throws Error if the file is not a revocation list
 * @see RFC 5280 §5.1
 */
export function revokedSerials(file: Uint8Array): ReadonlySet<string> {
  const lists = file[0] === Tag.Sequence ? derListsOf(file) : listsOf(pemText(file));
  if (lists.length === 0) throw new Error('contains no certificate revocation list');
  const serials = new Set<string>();
  for (const list of lists) {
    for (const entry of entriesOf(list)) {
      const fields = new DerCursor(entry);
      if (!fields.isAt(Tag.Integer)) throw new Error('malformed certificate revocation list');
      serials.add(serialOf(fields.next().contents.toHex()));
    }
  }
  return serials;
}

/** As in etcd, what follows the first list cannot invalidate it. Further lists count too. */
function derListsOf(file: Uint8Array): readonly Uint8Array[] {
  const lists: Uint8Array[] = [];
  for (let at = 0; at < file.length;) {
    try {
      const cursor = new DerCursor(file.subarray(at));
      cursor.next();
      const list = file.subarray(at, file.length - cursor.unread.length);
      entriesOf(list);
      lists.push(list);
      at += list.length;
    } catch (error) {
      if (at === 0) throw error;
      break;
    }
    while (file[at] === 0x0a || file[at] === 0x0d) at++;
  }
  return lists;
}

function listsOf(pem: string): readonly Uint8Array[] {
  return pemBlocks(pem)
    .filter(({ label }) => label === 'X509 CRL')
    .map(({ text }) => Buffer.from(text.replace(/-----.*-----/g, ''), 'base64'));
}

/** Normalizes a serial number: upper-case hex without leading zeros. */
export function serialOf(hex: string): string {
  return hex.toUpperCase().replace(/^0+(?=.)/, '');
}

function entriesOf(list: Uint8Array): readonly Uint8Array[] {
  const [whole, ...more] = new DerCursor(list).rest();
  const [signed] = whole?.tag === Tag.Sequence ? new DerCursor(whole.contents).rest() : [];
  if (signed?.tag !== Tag.Sequence || more.length > 0) throw new Error('is not a certificate revocation list');
  const fields = new DerCursor(signed.contents).rest();
  // Version (optional), algorithm, issuer, this update, next update (optional), then the entries.
  let at = fields[0]?.tag === Tag.Integer ? 3 : 2;
  const isTime = (): boolean => fields[at]?.tag === Tag.UtcTime || fields[at]?.tag === Tag.GeneralizedTime;
  if (!isTime()) throw new Error('is not a certificate revocation list');
  while (isTime()) at++;
  const entries = fields[at];
  return entries?.tag === Tag.Sequence ? new DerCursor(entries.contents).rest().map(({ contents }) => contents) : [];
}
