import { parseUrls } from '@kontiki/daemon/flags';
import { expect, it } from 'vitest';
import { checkPeerUrls, normalizePeerUrls } from './peer-urls.js';

it.each([
  'http://10.0.0.1:2380',
  'https://etcd_1.example.com:2380',
  'https://bücher.example:2380',
  'http://[::1]:2380',
  'http://[fe80::1%25eth0]:2380',
  'unix://localhost:2380',
  'unix:/run/peer.sock',
  'unixs:///run/my cluster/peer%20one.sock',
])('accepts %s', (url) => {
  expect(normalizePeerUrls([` ${url} `])).toEqual([url]);
  expect(checkPeerUrls([` ${url} `])).toEqual([url]);
});

it.each([
  '',
  'example.com:2380',
  'http://example.com',
  'http://example.com:2380/',
  'http://two words:2380',
  'http://a\tb:2380',
  'http://a%41:2380',
  'http://{host}:2380',
  'http://[10.0.0.1]:2380',
  'http://[fe80::1%eth0]:2380',
  'unix://name:port',
  'unix://my socket',
  'unix:///run/100%',
  'unix:/run/100%',
  'unix:///run/a\nb',
])('refuses %j, on which etcd would crash', (url) => {
  expect(() => normalizePeerUrls([url])).toThrow('MemberBadURLs');
  expect(() => checkPeerUrls(['http://10.0.0.1:2380', url])).toThrow('MemberBadURLs');
});

it('the escaped zone of an IPv6 address is the one that is dialled', () => {
  expect(parseUrls('http://[fe80::1%25eth0]:2380')).toMatchObject({ value: [{ host: 'fe80::1%eth0' }] });
});

it('refuses an update without a URL, or with two in one field', () => {
  expect(() => checkPeerUrls([])).toThrow('MemberBadURLs');
  expect(() => checkPeerUrls(['http://a:1,http://b:2'])).toThrow('MemberBadURLs');
});
