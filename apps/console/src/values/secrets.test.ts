import { expect, it } from 'vitest';
import { containsSecret, isSecretName } from './secrets.js';

const utf8 = (text: string): string => String.fromCharCode(...new TextEncoder().encode(text));

it.each([
  ...[
    'db_password',
    'PGPASSWORD',
    'db/pass',
    'dbPwd2',
    'dbpass',
    'redis/requirepass',
    '/registry/secrets/shop/db',
    'github.token',
    'a/apiKey',
    'APIKEY',
  ],
  ...[
    'AWS_ACCESS_KEY_ID',
    'certs/shop.key',
    'ssh/id_ed25519',
    'basic-auth',
    'STRIPE_KEY',
    'mailgunKey',
    'sentry/dsn',
    '\xff/secret',
    utf8('库/密码'),
  ],
])('%s is the name of a secret', (name) => expect(isSecretName(name)).toBe(true));

it.each([
  'db_host',
  'my_key',
  'ssh/public_key',
  'shop/key',
  'key',
  'bypass',
  'passengers',
  'author',
  'auth/timeout',
  'tokenizer',
  'secretary',
  '',
])('"%s" is an ordinary name', (name) => expect(isSecretName(name)).toBe(false));

it.each([
  ['{"user":"a","password":"b"}', true],
  ['host: a api_key: b', true],
  ['Server=a;Pwd=b', true],
  ['redis://:b@host', true],
  ['postgres://a:cut-off-passw…', true],
  ['-----BEGIN EC PRIVATE KEY----- MHc', true],
  ['<db><password>b</password></db>', true],
  ['env: - name: DB_PASSWORD value: b', true],
  ['[{"name":"API_KEY","value":"b"}]', true],
  ['kind: Secret data: db: Yg==', true],
  ['{"url":"postgres:\\/\\/a:b@db\\/shop"}', true],
  ['shop:b@tcp(db:3306)/shop', true],
  ['kind: Service name: shop', false],
  ['<p>Forgot your password?</p>', false],
  ['https://host:8080/a@b', false],
  ['{"label":"Forgot your password?"}', false],
])('whether %s contains a secret: %s', (excerpt, expected) => expect(containsSecret(excerpt)).toBe(expected));
