import { ECDH, generateKeyPairSync } from 'node:crypto';
import { der, derObjectId, derTime, Tag } from '@kontiki/daemon/tls';
import { type Draft, extension, hex, type Key, keyOf, NOW_MS, nameOf, seq, text } from './draft.js';

/** One change to a valid certificate. */
export interface Variation {
  readonly name: string;
  /** Kontiki may reject a chain with it although Go accepts the chain. */
  readonly mayBeStricter?: boolean;
  apply(draft: Draft, signer: Draft): void;
}

const set = (name: string, parts: Partial<Draft>): Variation => ({
  name,
  apply: (draft) => void Object.assign(draft, parts),
});
const stricter = (all: readonly Variation[]): Variation[] => all.map((each) => ({ ...each, mayBeStricter: true }));
const words = (list: string): string[] => list.trim().split(/\s+/);

/** An extension with each of the values, critical and not. @param values  a string lists them in hexadecimal */
function extensions(id: string, values: string | readonly Buffer[]): Variation[] {
  return (typeof values === 'string' ? words(values).map(hex) : values).flatMap((value) =>
    [false, true].map((isCritical) => ({
      name: `${isCritical ? 'critical ' : ''}extension ${id} = ${value.toString('hex')}`,
      apply(draft: Draft): void {
        draft.extensions[id] = extension(id, value, isCritical);
      },
    })),
  );
}

const key = (name: string, create: () => Key): Variation => ({
  name: `key ${name}`,
  apply: (draft) => void Object.assign(draft, { key: create() }),
});
const rsa = (modulusLength: number, publicExponent = 65_537): Key =>
  keyOf(`${modulusLength}/${publicExponent}`, () => generateKeyPairSync('rsa', { modulusLength, publicExponent }));
const ec = (namedCurve: string, paramEncoding: 'named' | 'explicit' = 'named'): Key =>
  keyOf(namedCurve + paramEncoding, () => generateKeyPairSync('ec', { namedCurve, paramEncoding }));

function compressedKey(): Key {
  const { secret, info } = ec('P-256');
  const point = ECDH.convertKey(info.subarray(-65), 'prime256v1', undefined, undefined, 'compressed') as Buffer;
  return { secret, info: seq(info.subarray(2, -68), der(Tag.BitString, hex('00'), point)) };
}

const dates = (values: readonly Buffer[]): Variation[] =>
  values.flatMap((date) => ['from', 'until'].map((end) => set(`${end} ${date.subarray(2)}`, { [end]: date })));
const subjects = (values: string): Variation[] =>
  words(values).map((value) => set(`subject ${value}`, { subject: nameOf(hex(value)) }));
const ids = (list: string): Buffer[] => words(list).map(derObjectId);
const [SERVER, CLIENT, ANY_POLICY] = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2', '2.5.29.32.0'];

const texts = (tag: number, list: string): Buffer[] => words(list).map((each) => text(tag, each));
const addresses = (list: string): Buffer[] => words(list).map((each) => der(0x87, hex(each)));
const names = (all: readonly Buffer[]): Variation[] =>
  extensions(
    '2.5.29.17',
    all.map((each) => seq(each)),
  );
const constraints = (...lists: readonly Buffer[][]): Variation[] =>
  extensions(
    '2.5.29.30',
    lists.flatMap((bases) => [0xa0, 0xa1].map((tag) => seq(der(tag, ...bases.map((base) => seq(base)))))),
  );
const single = (bases: readonly Buffer[]): Variation[] => constraints(...bases.map((base) => [base]));
const OTHER_FORMS = [der(0xa4, nameOf(text(Tag.Utf8String, 'leaf'))), hex('88022a03')];

/** For each form of name, alternative names and the constraints that may apply to them. */
export const NAME_FORMS: readonly {
  readonly names: readonly Variation[];
  readonly constraints: readonly Variation[];
}[] = [
  {
    names: [
      ...names(texts(0x82, 'a.test X.a.Test xa.test b.test *.a.test *x.a.test a.test. .a.test a..test \xe4.test')),
      ...stricter(names([text(0x82, ''), text(0x82, '*')])),
    ],
    constraints: [
      ...single([text(0x82, ''), ...texts(0x82, 'a.test .a.test x.A.test test a.test. . \xe4')]),
      ...constraints(texts(0x82, 'b.test .a.test x.a.test')),
    ],
  },
  {
    names: [
      ...names(
        texts(0x81, 'x@a.test X@a.test x@A.test x@y.a.test x@*.test "x"@a.test \\x@a.test x..y@a.test x(@a.test x'),
      ),
      ...stricter(names(texts(0x81, 'x@ x@b@a.test'))),
    ],
    constraints: single(texts(0x81, 'a.test .a.test x@a.test X@A.test "x"@a.test @a.test a..test')),
  },
  {
    names: [
      ...names(
        texts(
          0x86,
          `spiffe://a.test/x https://X.a.test:1/?%#x s://b.test urn:x:% /x :x 1:x s://a.test/% s://a.test#% s://a.test:x
        s://a.test. s://a.test.:1 s://10.0.0.1 s://[::1]:1 s://[x] s://a:1,b:2 http://a:1:2 s://a^ s://^@a s://a/\x01 s://%41`,
        ),
      ),
      ...stricter(names(texts(0x86, 's://u@a.test //a.test s://*.test s://:1'))),
    ],
    constraints: single(texts(0x86, 'a.test .a.test 10.0.0.1 a.test.')),
  },
  {
    names: [...names(addresses(`0a000001 0a000009 7f000001 0a0000 ${'00'.repeat(15)}01`))],
    constraints: [
      ...single(addresses(`0a000000ff000000 0a000005ff000000 0a000000ff00ff00 0a000000 ${'00'.repeat(32)}`)),
      ...constraints(addresses('7f000000ff000000 0a000000fffffff8')),
      ...stricter(constraints(addresses('09000000ff000000 0a000005ff000000'))),
    ],
  },
  {
    names: [...names(OTHER_FORMS), ...extensions('2.5.29.17', '3000 0500')],
    constraints: [
      ...extensions('2.5.29.30', '3000 3002a000 300ea1053003820161a0053003820162'),
      ...stricter([...single(OTHER_FORMS), ...extensions('2.5.29.30', '300aa0083006820161800100')]),
    ],
  },
];

export const POLICIES: readonly Variation[] = extensions(
  '2.5.29.32',
  ['1.2.3', ANY_POLICY, '1.2.3 1.2.4', '1.2.3 1.2.3', '2.25.99999999999'].map((list) =>
    seq(...ids(list).map((id) => seq(id))),
  ),
);

export const POLICY_RULES: readonly Variation[] = [
  ...extensions(
    '2.5.29.33',
    ['1.2.3 1.2.4', `1.2.3 ${ANY_POLICY}`, `${ANY_POLICY} 1.2.3`, '1.2.3'].map((pair) => seq(seq(...ids(pair)))),
  ),
  ...extensions('2.5.29.36', '3003810100 3003810101 30038101ff 30028100'),
  ...extensions('2.5.29.54', '020100 0500'),
  ...stricter(extensions('2.5.29.36', '3003800100 3003800102')),
];

/** Variations by topic. */
export const TOPICS: Readonly<Record<string, readonly Variation[]>> = {
  validity: [
    ...dates([-1000, 0, 1000, 1e12].map((ms) => derTime(NOW_MS + ms))),
    ...dates(texts(Tag.UtcTime, '500101000000Z 491231235959Z 350230000000Z 350101000000+0000 350101000000')),
    ...dates(texts(Tag.GeneralizedTime, '99991231235959Z 20350101000000.5Z 203501010000Z')),
    ...stricter(
      dates([text(Tag.GeneralizedTime, '00490101000000Z'), ...texts(Tag.UtcTime, '3501010000Z 350101000000+0100')]),
    ),
  ],
  basicConstraints: [
    { name: 'no extensions', apply: (draft) => void Object.assign(draft, { extensions: {} }) },
    ...extensions(
      '2.5.29.19',
      `3000 3003010100 3003010101 30060101ff020100 30060101ff020101 30060101ff020102 30060101ff0201ff
      30070101ff02020005 3081030101ff 300e0101ff0209010000000000000000`,
    ),
    ...stricter(extensions('2.5.29.19', '30030101ff0500')),
  ],
  keyUsage: [
    ...extensions('2.5.29.15', '03020204 03020780 03020186 03020304 03020804 0300 0500'),
    ...stricter(extensions('2.5.29.15', '030100')),
  ],
  extendedKeyUsage: [
    ...extensions(
      '2.5.29.37',
      [
        SERVER,
        CLIENT,
        `${SERVER} ${CLIENT}`,
        '2.5.29.37.0',
        '1.3.6.1.4.1.311.10.3.3',
        `${SERVER} ${CLIENT} 2.25.99999999999`,
      ].map((list) => seq(...ids(list))),
    ),
    ...stricter(extensions('2.5.29.37', '3000')),
  ],
  names: NAME_FORMS.flatMap((form) => form.names),
  nameConstraints: NAME_FORMS.flatMap((form) => form.constraints),
  policies: [...POLICIES, ...POLICY_RULES, ...extensions('2.5.29.32', '3000 0500 30053003060180')],
  otherExtensions: [
    ...['1.2.3.4', '2.5.29.18', '2.25.99999999999'].flatMap((id) => extensions(id, '3000')),
    ...extensions('2.5.29.14', '040101 0500'),
    ...extensions('2.5.29.35', '3003800101 3003800102 0500'),
    ...extensions('2.5.29.31', '30093007a005a003860178 30063004a002a100 0500'),
    ...extensions('1.3.6.1.5.5.7.1.1', '3009300706022a03860178 30023000'),
    {
      name: 'duplicate extension',
      apply: (draft) =>
        void Object.assign(draft.extensions, { one: extension('1.2.5', seq()), two: extension('1.2.5', seq()) }),
    },
  ],
  algorithms: [
    ...(['sha1', 'sha224', 'sha384', 'sha512'] as const).map((hash) => set(hash, { hash })),
    ...[0, 20, 32, 48].map((pssSaltBytes) => ({
      name: `PSS with a salt of ${pssSaltBytes} bytes`,
      apply(draft: Draft, signer: Draft): void {
        draft.pssSaltBytes = pssSaltBytes;
        signer.key = rsa(2048);
      },
    })),
    ...[3, 65_537, 2 ** 31 + 1].map((exponent) => key(`RSA with exponent ${exponent}`, () => rsa(1024, exponent))),
    ...['P-224', 'P-384', 'P-521', 'secp256k1'].map((curve) => key(curve, () => ec(curve))),
    key('with explicit curve parameters', () => ec('P-256', 'explicit')),
    key('in compressed form', compressedKey),
    key('Ed25519', () => keyOf('ed25519', () => generateKeyPairSync('ed25519'))),
    // Go rejects such a key of a leaf only later in the handshake.
    ...stricter([
      key('RSA-1000', () => rsa(1000)),
      key('Ed448', () => keyOf('ed448', () => generateKeyPairSync('ed448'))),
    ]),
  ],
  versions: [
    // Go ignores the extensions of versions 1 and 2. Kontiki enforces them.
    ...stricter([1, 2].map((version) => set(`version ${version}`, { version }))),
    ...stricter([
      { name: 'plain version 1', apply: (draft) => void Object.assign(draft, { version: 1, extensions: {} }) },
    ]),
    set('version 4', { version: 4 }),
    ...words(`020100 0201ff 02020001 02810101 0215${'01'.repeat(21)}`).map((serial) =>
      set(`serial ${serial}`, { serial: hex(serial) }),
    ),
  ],
  nameEncodings: [
    ...subjects(
      '130161 13022a26 13015f 130140 1401e4 160161 1601e4 120131 120161 1e020061 1e02ffff 0c02c3a4 0c01ff 0c03610062 0c810161',
    ),
    // Go accepts values of other types than its strings, but does not read them as names.
    ...stricter(subjects('1c0400000061 03020001')),
    set('empty subject', { subject: seq() }),
    ...[text(0x13, 'ca0'), ...texts(Tag.Utf8String, 'CA0 ca0')].map((name) =>
      set(`issuer ${name.toString('hex')}`, { issuer: nameOf(name) }),
    ),
    { name: 'subject of its issuer', apply: (draft, { subject }) => void Object.assign(draft, { subject }) },
    {
      name: 'subject and key of its issuer',
      apply: (draft, signer) => void Object.assign(draft, { subject: signer.subject, key: signer.key }),
    },
  ],
};
