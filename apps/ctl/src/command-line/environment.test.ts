import { expect, it } from 'vitest';
import { Log } from '../process/log.js';
import { applyEnvironment } from './environment.js';
import { Flags } from './flag.js';

it('the warning about a misspelled variable does not show a password', () => {
  const shown: string[] = [];
  const log = new Log({
    write: (line: unknown) => void shown.push(JSON.parse(String(line))['environment-variable']),
  } as never);
  const env = { ETCDCTL_PASSWD: 'secret', ETCDCTL_USERNAME: 'ann:secret', ETCDCTL_ENDPOINT: 'a:1', ETCDCTL_USER: '' };
  applyEnvironment(new Flags([]), [], env, [], log);
  expect(shown).toEqual([
    'ETCDCTL_PASSWD=<hidden>',
    'ETCDCTL_USERNAME=<hidden>',
    'ETCDCTL_ENDPOINT=a:1',
    'ETCDCTL_USER=',
  ]);
});
