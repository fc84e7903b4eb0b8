import { isIP } from 'node:net';
import { toLatin1 } from '@kontiki/std';
import type { CertificateFields } from './certificate-fields.js';
import { DerCursor, type Element } from './der-cursor.js';
import { Form, hostOfUri, isDomain, parseMailbox } from './general-names.js';

/** The beginning of an IPv4 address in IPv6 form. */
const MAPPED_PREFIX = Buffer.from('00000000000000000000ffff', 'hex');

/**
 * Whether a CA may issue a certificate with these names. The common name is no host name. A name that cannot be
 * compared with a constraint of its form is not allowed.
 *
 * @throws Error if a name is malformed
 * @see RFC 5280 §4.2.1.10
 */
export function allowsNames(
  issuer: CertificateFields,
  { subject, alternativeNames, isVersion3 }: CertificateFields,
): boolean {
  if (issuer.nameConstraints === undefined) return true;
  const { permitted, excluded } = issuer.nameConstraints;
  const isEnforcedByEtcd = issuer.isVersion3 && isVersion3;
  if (isEnforcedByEtcd && !alternativeNames.every((name) => passesEtcdChecks(name, permitted))) return false;
  const names = subject.length === 0 ? alternativeNames : [...alternativeNames, { tag: Form.Directory, subject }];
  return names.every((name) => {
    const compare = (subtrees: readonly Element[], isExclusion: boolean): readonly (boolean | undefined)[] =>
      subtrees
        .filter(({ tag }) => tag === name.tag)
        .map(({ contents }) =>
          'subject' in name ? isInDirectory(name.subject, contents) : isWithin(name, contents, isExclusion),
        );
    const permissions = compare(permitted, false);
    const isPermitted = permissions.length === 0 || permissions.includes(true);
    return isPermitted && compare(excluded, true).every((isExcluded) => isExcluded === false);
  });
}

/** Below a constrained CA, etcd needs well-formed names, also of forms without a constraint. */
function passesEtcdChecks({ tag, contents }: Element, permitted: readonly Element[]): boolean {
  switch (tag) {
    case Form.Dns:
      return isDomain(toLatin1(contents));
    case Form.Email:
      return parseMailbox(toLatin1(contents)) !== undefined;
    case Form.Uri: {
      const hostAndPort = hostOfUri(toLatin1(contents)) ?? '';
      const host = hostAndPort.replace(/:\d*$/, '');
      return hostAndPort !== '' && isDomain(host) && !host.includes(':') && isIP(host) === 0;
    }
    case Form.Address:
      return isInPermittedRange(contents, permitted);
    default:
      return true;
  }
}

/**
 * For etcd, an IPv4 address in IPv6 form is only in ranges of that form. A range that is written with host bits, such as
 * 10.0.0.5/8, begins at that address, unless it is the lowest one.
 */
function isInPermittedRange(address: Uint8Array, permitted: readonly Element[]): boolean {
  const isMapped = (bytes: Uint8Array): boolean => MAPPED_PREFIX.equals(bytes.subarray(0, MAPPED_PREFIX.length));
  const ranges = permitted
    .filter(({ tag, contents }) => tag === Form.Address && contents.length === 2 * address.length)
    .map(({ contents }) => contents)
    .sort(Buffer.compare);
  const contains = (range: Uint8Array, i: number): boolean =>
    isInRange(address, range) &&
    isMapped(range) === isMapped(address) &&
    (i === 0 || Buffer.compare(range.subarray(0, address.length), address) <= 0);
  return ranges.length === 0 || ranges.some(contains);
}

/** @param range  an address, followed by its mask */
function isInRange(address: Uint8Array, range: Uint8Array): boolean {
  const { length } = address;
  return range.length === 2 * length && address.every((byte, i) => ((byte ^ range[i]!) & range[length + i]!) === 0);
}

/** @returns `undefined` if the name cannot be compared */
function isWithin({ tag, contents }: Element, base: Uint8Array, isExclusion: boolean): boolean | undefined {
  const [name, constraint] = [textOf(contents), textOf(base)];
  const matches = (host: string): boolean | undefined => {
    // A wildcard also stands for an excluded host.
    const parent = /^\*[^.]*(\..*)?$/.exec(host);
    const coversBase = parent !== null && (parent[1] ?? '') === constraint.replace(/^[^.]+/, '');
    return (isExclusion && coversBase && (parent[1] !== undefined || name === '*')) || isInDomain(host, constraint);
  };
  switch (tag) {
    case Form.Address:
      return isInRange(contents, base);
    case Form.Dns:
      return matches(name);
    case Form.Email: {
      const mailbox = parseMailbox(toLatin1(contents));
      if (mailbox === undefined) return undefined;
      if (!constraint.includes('@')) return matches(mailbox.domain);
      const other = parseMailbox(toLatin1(base));
      return mailbox.local === other?.local && mailbox.domain === other.domain;
    }
    case Form.Uri: {
      const host = /^[a-z][a-z\d+.-]*:\/\/([\w.-]+)(?::\d*)?(?:[/?#]|$)/.exec(name)?.[1];
      return host === undefined || isIP(host) !== 0 ? undefined : isInDomain(host, constraint);
    }
    case Form.Directory:
      return isInDirectory(new DerCursor(contents).next().contents, base);
    default:
      return undefined;
  }
}

/** A domain with a leading dot has only the names below it. */
function isInDomain(host: string, domain: string): boolean | undefined {
  if (host === '' || !isDomain(host)) return undefined;
  return domain === '' || host === domain || host.endsWith(domain.startsWith('.') ? domain : `.${domain}`);
}

/** Whether a distinguished name begins with the parts of `base`. */
function isInDirectory(name: Uint8Array, base: Uint8Array): boolean {
  const parts = partsOf(name);
  return partsOf(new DerCursor(base).next().contents).every((part, i) => part === parts[i]);
}

/** Without regard to case, spacing and the type of string. */
function partsOf(name: Uint8Array): readonly string[] {
  return new DerCursor(name).rest().map((part) => {
    const attributes = new DerCursor(part.contents).rest().map(({ contents }) => {
      const [type, value] = new DerCursor(contents).rest();
      return JSON.stringify([...type!.contents, textOf(value!.contents).replaceAll('\0', '').trim().split(/\s+/)]);
    });
    return attributes.sort().join();
  });
}

function textOf(bytes: Uint8Array): string {
  return toLatin1(bytes).toLowerCase();
}
