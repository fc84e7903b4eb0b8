// The health check of the image. It requests /livez from this member only, because a member must not be replaced when others
// are missing. It finds the address as the member does: in the configuration file, or else in the flags and variables.
//
// It runs within the member's memory limit, so it loads as little as it can. An `import` of one of Node's modules would also
// load everything that the module otherwise loads on first use.
const { readFileSync } = process.getBuiltinModule('node:fs');

const LOOPBACK = { '': '127.0.0.1', '0.0.0.0': '127.0.0.1', '[::]': '127.0.0.1' };
const TLS_REMEDY =
  'If the member runs, but does not accept its own certificate from a client, set its listen-metrics-urls to http://127.0.0.1:2381';

try {
  const setting = readSettings();
  // With listen-client-http-urls, the client URLs serve only gRPC.
  const clientUrls = setting('listen-client-http-urls') || setting('listen-client-urls') || 'http://127.0.0.1:2379';
  const urls = `${setting('listen-metrics-urls')},${clientUrls}`.match(/[^\s,]+/g);
  check(urls.find((url) => !isSecure(url)) ?? urls[0], setting);
} catch (error) {
  fail(`cannot read the member's settings: ${error.message}`);
}

/** @returns a function from the name of a flag to its value, which is empty if the flag is not set */
function readSettings() {
  const flags = readFlags();
  const setting = (name) => {
    const variable = name.toUpperCase().replaceAll('-', '_');
    const value = flags.get(name) || process.env[`ETCD_${variable}`] || process.env[`KONTIKI_${variable}`] || '';
    // Docker's --env-file keeps quotes.
    return value.trim().replace(/^(["'])(.*)\1$/, '$2');
  };
  return setting('config-file') ? readConfigFile(setting('config-file')) : setting;
}

/** The member's flags are on the command line of process 1, also if that is the init process of `docker run --init`. */
function readFlags() {
  const words = process.platform === 'linux' ? readFileSync('/proc/1/cmdline', 'utf8').split('\0') : [];
  const program = words.findIndex((word) => /(^|\/)(kontikid(\.js)?|etcd|start\.mjs)$/.test(word));
  const args = program < 0 ? [] : words.slice(program + 1);
  const flags = new Map();
  for (const [i, arg] of args.entries()) {
    const [, name, value = args[i + 1]] = /^--?([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name !== undefined) flags.set(name, value);
  }
  return flags;
}

function readConfigFile(path) {
  const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  // The server's folder in the image, and in a checkout.
  const paths = ['server', '../apps/server'].map((folder) => `${import.meta.dirname}/${folder}`);
  const { parseDocument } = require(require.resolve('yaml', { paths }));
  const file = withPlainKeys(parseDocument(readFileSync(path, 'utf8'), { merge: true }).toJS());
  const tls = withPlainKeys(file.get(plainKey('client-transport-security')));
  return (name) => String(tls.get(plainKey(name)) || file.get(plainKey(name)) || '');
}

function withPlainKeys(block) {
  return new Map(Object.entries(block ?? {}).map(([key, value]) => [plainKey(key), value]));
}

/** The member also accepts `certFile` and `ETCD_CERT_FILE` for `cert-file`. */
function plainKey(key) {
  return key.replace(/^(ETCD|KONTIKI)_|[-_]/g, '').toLowerCase();
}

function isSecure(url) {
  return /^(https|unixs):/i.test(url);
}

function addressOf(url) {
  const address = url.replace(/^\w+:\/\//, '');
  if (/^unix/i.test(url)) return { path: address };
  const [, host, port] = /^(.*):(\d+)/.exec(address);
  return { host: LOOPBACK[host] ?? host.replace(/^\[|\]$/g, ''), port };
}

function connect(url, setting) {
  if (!isSecure(url)) return process.getBuiltinModule('node:net').connect(addressOf(url));
  const [cert, key] = ['cert-file', 'key-file']
    .map((name) => setting(`client-${name}`) || setting(name))
    .map((path) => (path === '' ? undefined : readFileSync(path)));
  // The certificate need not name the listen address, and the request has no secret. With `ca`, Node's own CAs are not loaded.
  return process
    .getBuiltinModule('node:tls')
    .connect({ ...addressOf(url), cert, key, ca: [], rejectUnauthorized: false });
}

/** Docker enforces the timeout. */
function check(url, setting) {
  let response = '';
  let problem = 'the connection was closed';
  connect(url, setting)
    .on('data', (chunk) => {
      response += chunk;
    })
    .on('error', (error) => {
      problem = error.reason ?? error.code ?? error.message;
    })
    .on('close', () => {
      if (/^HTTP\/1\.\d 200 /.test(response)) return;
      if (response !== '') fail(`${url}/livez: ${response.replace(/\r\n.*?\r\n\r\n/s, '\n').trim()}`);
      else fail(`no response from ${url}: ${problem}${isSecure(url) ? `. ${TLS_REMEDY}` : ''}`);
    })
    .write('GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n');
}

function fail(message) {
  console.error(message);
  process.exitCode = 1;
}
