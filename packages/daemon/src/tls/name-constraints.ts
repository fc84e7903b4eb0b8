import { isIP } from 'node:net';
import type { CertificateFields, NameConstraints } from './certificate-fields.js';
import { type Element, readDer } from './der.js';

/** Tags of a `GeneralName`. */
const Form = { Email: 0x81, Dns: 0x82, Directory: 0xa4, Uri: 0x86, Address: 0x87 } as const;
/** The forms that etcd knows. It refuses a CA with a critical constraint of another form. */
const CRITICAL_FORMS: ReadonlySet<number> = new Set([Form.Email, Form.Dns, Form.Uri, Form.Address]);

/**
 * Whether a CA may issue a certificate with these names. The common name is no host name. A name that cannot be
 * compared with a constraint of its form is not allowed.
 *
 * @throws Error if a name is malformed
 * @see RFC 5280 §4.2.1.10
 */
export function allowsNames(
  { isCritical, permitted, excluded }: NameConstraints,
  { subject, alternativeNames }: CertificateFields,
): boolean {
  if (isCritical && [...permitted, ...excluded].some(({ tag }) => !CRITICAL_FORMS.has(tag))) return false;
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

/** @returns `undefined` if the name cannot be compared */
function isWithin({ tag, contents }: Element, base: Uint8Array, isExclusion: boolean): boolean | undefined {
  const [name, constraint] = [textOf(contents), textOf(base)];
  switch (tag) {
    case Form.Address:
      return (
        base.length === 2 * contents.length &&
        contents.every((byte, i) => ((byte ^ base[i]!) & base[contents.length + i]!) === 0)
      );
    case Form.Dns: {
      // A wildcard also stands for an excluded host.
      const coversBase = isExclusion && name === constraint.replace(/^[^.]+/, '*');
      return coversBase || isInDomain(name, constraint);
    }
    case Form.Email: {
      const host = /^[^@"\\]+@([^@]+)$/.exec(name)?.[1];
      if (host === undefined) return undefined;
      return constraint.includes('@') ? name === constraint : isInDomain(host, constraint);
    }
    case Form.Uri: {
      const host = /^[a-z][a-z\d+.-]*:\/\/([\w.-]+)(?::\d*)?(?:[/?#]|$)/.exec(name)?.[1];
      return host === undefined || isIP(host) !== 0 ? undefined : isInDomain(host, constraint);
    }
    case Form.Directory:
      return isInDirectory(readDer(contents)[0]!.contents, base);
    default:
      return undefined;
  }
}

/** A domain with a leading dot has only the names below it. */
function isInDomain(host: string, domain: string): boolean | undefined {
  if (!/^[!-~]+$/.test(host) || host.split('.').includes('')) return undefined;
  return domain === '' || host === domain || host.endsWith(domain.startsWith('.') ? domain : `.${domain}`);
}

/** Whether a distinguished name begins with the parts of `base`. */
function isInDirectory(name: Uint8Array, base: Uint8Array): boolean {
  const parts = partsOf(name);
  return partsOf(readDer(base)[0]!.contents).every((part, i) => part === parts[i]);
}

/** Without regard to case, spacing and the type of string. */
function partsOf(name: Uint8Array): readonly string[] {
  return readDer(name).map((part) => {
    const attributes = readDer(part.contents).map(({ contents }) => {
      const [type, value] = readDer(contents);
      return JSON.stringify([...type!.contents, textOf(value!.contents).replaceAll('\0', '').trim().split(/\s+/)]);
    });
    return attributes.sort().join();
  });
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('latin1').toLowerCase();
}
