/*
 * Checks the peer URLs of a membership change. An etcd member crashes on a logged URL that Go cannot parse, also at
 * every restart.
 */
import { isIPv6 } from 'node:net';
import { parseUrls } from '@kontiki/daemon/flags';
import { ServerError } from '../errors.js';

/** The host in brackets or without, the port, and the path. */
const PARTS = /^[a-z]+:\/\/(?:\[([^\]]*)\]|([^/:]*))(?::\d*)?(\/.*)?$/is;
/** The characters that Go accepts in a host, and in the zone of an IPv6 address. */
const HOST = /^[\w.~!$&'()*+,;=<>"\u0080-\uffff-]*$/;
/** A control character, or a percent sign that starts no escape. */
const INVALID_IN_PATH = /[^ -~\u0080-\uffff]|%(?![0-9a-f]{2})/i;

/** @returns the URLs of a new member as they are stored: normalized and sorted. @throws ServerError MemberBadURLs */
export function normalizePeerUrls(peerUrls: readonly string[]): readonly string[] {
  const parsed = parseUrls(peerUrls.join(','));
  return checkPeerUrls('problem' in parsed ? [] : parsed.value.map(({ text }) => text));
}

/**
 * @returns the URLs without surrounding spaces, which etcd survives only until it probes the member
 * @throws ServerError MemberBadURLs unless there is a URL, and both Kontiki and etcd can parse each
 */
export function checkPeerUrls(peerUrls: readonly string[]): readonly string[] {
  const urls = peerUrls.map((url) => url.trim());
  const isValid = (url: string): boolean => !('problem' in parseUrls(url)) && isValidInGo(url);
  if (urls.length === 0 || !urls.every(isValid)) throw new ServerError('MemberBadURLs');
  return urls;
}

function isValidInGo(url: string): boolean {
  if (/^unixs?:(?!\/\/)/.test(url)) return !INVALID_IN_PATH.test(url);
  const parts = PARTS.exec(url);
  if (parts === null) return false;
  const [, bracketed, host = '', path = ''] = parts;
  if (INVALID_IN_PATH.test(path)) return false;
  if (bracketed === undefined) return HOST.test(host);
  const [, address = '', zone = ''] = /^([^%]*)(?:%25(.+))?$/s.exec(bracketed) ?? [];
  return isIPv6(address) && HOST.test(zone);
}
