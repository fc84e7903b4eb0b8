import type { HttpRequest } from '@kontiki/daemon/http';
import { expect, it } from 'vitest';
import { debugVarsHandler, type RaftStatus } from './debug-vars.js';

const STATUS: RaftStatus = {
  id: 1n,
  term: 1,
  vote: 1n,
  commit: 1,
  lead: 1n,
  raftState: 'StateLeader',
  applied: 1,
  followers: [],
};

it.each([
  ['--discovery-password=secret --name a', '--discovery-password=<hidden> --name a'],
  ['-discovery-password secret --discovery-user ann', '-discovery-password <hidden> --discovery-user ann'],
  ['--discovery-user=ann:sec:ret', '--discovery-user=ann:<hidden>'],
  ['--discovery-user ann:secret --discovery-token secret', '--discovery-user ann:<hidden> --discovery-token <hidden>'],
])('the command line has no secrets of the discovery service: %s', async (given, shown) => {
  const { body } = await debugVarsHandler(() => STATUS, given.split(' '))({ method: 'GET' } as HttpRequest);
  expect(JSON.parse(body as string).cmdline.join(' ')).toBe(shown);
});
