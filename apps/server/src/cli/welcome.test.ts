import { expect, it } from 'vitest';
import { welcomeText } from './welcome.js';

const options = {
  version: '1.2.3',
  clientUrl: 'http://localhost:2379',
  dataDirectory: 'default.etcd',
  hasConsole: false,
  kontikictl: 'kontikictl',
};

it('names the address, the data directory and three commands', () => {
  expect(welcomeText(options)).toBe(`
Kontiki 1.2.3 is ready at http://localhost:2379. Its data is in default.etcd; Ctrl-C stops it. Try in another terminal:

  kontikictl put greeting hello
  kontikictl get greeting
  curl http://localhost:2379/readyz

`);
});

it('names the web console where it is served', () => {
  const text = welcomeText({ ...options, hasConsole: true });
  expect(text).toContain('\n\nOr open http://localhost:2379/console/ in a browser.\n\n');
});

it('passes an address that kontikictl would not find', () => {
  expect(welcomeText({ ...options, clientUrl: 'http://10.0.0.1:2379' })).toContain(
    '  kontikictl --endpoints=http://10.0.0.1:2379 get greeting\n',
  );
});

it('has no commands for a server with TLS, which would need certificates', () => {
  expect(welcomeText({ ...options, clientUrl: 'https://localhost:2379' })).not.toContain('Try');
});
