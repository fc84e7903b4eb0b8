import { isIPv6 } from 'node:net';

/** Tags of a `GeneralName`. @see RFC 5280 §4.2.1.6 */
export const Form = { Email: 0x81, Dns: 0x82, Directory: 0xa4, Uri: 0x86, Address: 0x87 } as const;

/** Whether etcd understands names of this form. */
export function hasKnownForm({ tag }: { readonly tag: number }): boolean {
  return tag === Form.Email || tag === Form.Dns || tag === Form.Uri || tag === Form.Address;
}

/** Whether it is empty, or consists of labels of visible ASCII characters. */
export function isDomain(text: string): boolean {
  return text === '' || text.split('.').every((label) => /^[!-~]+$/.test(label));
}

const MAILBOX = /^(?:"((?:[^\0\t\n\r"\\]|\\[^\0\n\r])*)"|((?:[\w!#$%&'*+/=?^`{|}~.-]|\\.)+))@([^@]*)$/s;

/** @returns the local part without its quoting, and the domain in lower case; `undefined` if it is invalid */
export function parseMailbox(text: string): { readonly local: string; readonly domain: string } | undefined {
  const [, quoted, plain, domain] = MAILBOX.exec(text) ?? [];
  if (domain === undefined || !isDomain(domain)) return undefined;
  const local = (quoted ?? plain!).replace(/\\(.)/gs, '$1');
  return quoted === undefined && local.split('.').includes('') ? undefined : { local, domain: domain.toLowerCase() };
}

const INVALID_ESCAPE = /%(?![\da-f]{2})/i;
const HOST_CHARACTERS = /^(?:[\w.~!$&'()*+,;=:<>"\]-]|%25)*$/;

/** @returns the host and port, which may be empty; `undefined` if etcd cannot parse the URI. @see RFC 3986 §3 */
export function hostOfUri(uri: string): string | undefined {
  const [, scheme = '', rest = '', query = '', fragment = ''] = /^([a-z][a-z\d+.-]*:)?([^?#]*)([^#]*)(.*)$/is.exec(
    uri,
  )!;
  if (/[^ -~]/.test(rest + query) || INVALID_ESCAPE.test(fragment)) return undefined;
  if (scheme !== '' && !rest.startsWith('/')) return '';
  if (/^[^/]*:/.test(rest) || INVALID_ESCAPE.test(rest)) return undefined;
  const [, user = '', host = ''] = /^\/\/([^/]*@)?([^/]*)/.exec(rest) ?? [];
  if (/[^\w.:~!$&'()*+,;=%@-]/.test(user) || !isDomain(host)) return undefined;
  const name = host.replace(/:\d*$/, '');
  const literal = /^\[([^%]*)(?:%25[\w.~-]+)?\]$/.exec(name)?.[1];
  if (literal !== undefined) return isIPv6(literal) ? host : undefined;
  // Other schemes may list several hosts, each with its port.
  const hasValidPort = !name.includes(':') || (name !== host && !/^https?:$/i.test(scheme));
  return hasValidPort && HOST_CHARACTERS.test(name) ? host : undefined;
}
