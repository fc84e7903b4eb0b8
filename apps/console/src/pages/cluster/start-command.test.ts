import { expect, it } from 'vitest';
import { startCommand } from './start-command.js';

const first = { id: 'a1', name: 'm1', peerUrls: ['http://10.0.0.1:2380'] };
const flagsOf = (name: string, url: string): readonly string[] => {
  const added = { id: 'b2', name: '', peerUrls: [url] };
  return startCommand(name, added, [first, added]).split(' --');
};

it.each([
  ['http://10.0.0.4:2380', 'http://10.0.0.4:2380', 'http://10.0.0.4:2379'],
  ['https://m2.example:12380', 'https://0.0.0.0:12380', 'https://0.0.0.0:12379'],
  ['http://[::1]:2380', "'http://[::1]:2380'", "'http://[::1]:2379'"],
])('a member at %s listens on %s and %s', (url, peers, clients) => {
  expect(flagsOf('m2', url)).toEqual(
    expect.arrayContaining([`listen-peer-urls=${peers}`, `listen-client-urls=${clients}`]),
  );
});

it('names all members, and no name is a command for the shell', () => {
  expect(flagsOf("a'$(b)", 'http://h:2').slice(1, 3)).toEqual([
    "name='a'\\''$(b)'",
    "initial-cluster='m1=http://10.0.0.1:2380,a'\\''$(b)=http://h:2'",
  ]);
});
