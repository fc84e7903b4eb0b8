import { isIP } from 'node:net';
import { toLatin1 } from '@kontiki/std';
import { Tag } from './der.js';
import { DerCursor, demand, type Element } from './der-cursor.js';
import { Form, hasKnownForm, hostOfUri, isDomain, parseMailbox } from './general-names.js';

export type Purpose = 'client' | 'server';

/** What the extensions of a certificate say. */
export interface Extensions {
  /** `undefined` for versions 1 and 2, which cannot say it. */
  readonly isCa: boolean | undefined;
  /** How many intermediate CAs may follow. */
  readonly maxPathLength: number;
  /** Whether the key usage, if there is one, includes signing certificates. */
  readonly maySignCertificates: boolean;
  /** What the extended key usage, if there is one, allows. */
  readonly purposes: Readonly<Record<Purpose, boolean>>;
  readonly alternativeNames: readonly Element[];
  readonly nameConstraints?: Readonly<Record<'permitted' | 'excluded', readonly Element[]>>;
  readonly requiresPolicy?: boolean;
  readonly hasPolicies?: boolean;
  /** It has a mapping from or to `anyPolicy`. */
  readonly mapsAnyPolicy?: boolean;
  /** How many CAs below it may map policies. */
  readonly maxMappings?: number;
  readonly hasUnknownCriticalExtension?: boolean;
}

/** Tags of the optional fields `[0]` and `[1]`, with elements inside or with a plain value. */
const Field = { First: 0xa0, Second: 0xa1, FirstPlain: 0x80, SecondPlain: 0x81 } as const;
const Usage = { Any: '2.5.29.37.0', Server: '1.3.6.1.5.5.7.3.1', Client: '1.3.6.1.5.5.7.3.2' } as const;
const KEY_CERT_SIGN = 0x04;
const ANY_POLICY = '551d2000';

/** Its functions throw an Error if the value is malformed. */
interface Syntax {
  readonly name: string;
  readonly isNeverCritical?: true;
  /** @param mustUnderstand  the extension is critical, and etcd would read it */
  read?(value: DerCursor, mustUnderstand: boolean): Partial<Extensions>;
  /** Like `read`, but skipped by a tolerant cursor. */
  check?(value: DerCursor): Partial<Extensions> | undefined;
}

/** The extensions that etcd parses. @see RFC 5280 §4.2 */
const SYNTAXES: Readonly<Record<string, Syntax>> = {
  '2.5.29.14': {
    name: 'subject key identifier',
    isNeverCritical: true,
    check: (value) => void value.enter(Tag.OctetString),
  },
  '2.5.29.15': {
    name: 'key usage',
    read: (value) => ({ maySignCertificates: ((value.bitString()[1] ?? 0) & KEY_CERT_SIGN) !== 0 }),
  },
  '2.5.29.17': {
    name: 'subject alternative name',
    read(value, mustUnderstand) {
      const alternativeNames = value.enterLast().rest();
      value.expect(alternativeNames.every(isName), 'invalid name');
      return { alternativeNames, ...notUnderstood(mustUnderstand && !alternativeNames.some(hasKnownForm)) };
    },
  },
  '2.5.29.19': {
    name: 'basic constraints',
    read(value) {
      const fields = value.enterLast();
      const isCa = fields.optionalBoolean();
      const maxPathLength = fields.isAt(Tag.Integer) ? fields.int64() : Number.POSITIVE_INFINITY;
      demand(maxPathLength >= 0, 'negative number');
      return { isCa, maxPathLength };
    },
  },
  '2.5.29.30': {
    name: 'name constraints',
    read(value, mustUnderstand) {
      const fields = value.enterLast();
      const basesOf = (tag: number): readonly Element[] =>
        [...(fields.optional(tag)?.each() ?? [])].map((subtree) => {
          const base = subtree.next();
          demand(!subtree.hasMore, 'unsupported name constraint');
          return base;
        });
      const nameConstraints = { permitted: basesOf(Field.First), excluded: basesOf(Field.Second) };
      const bases = Object.values(nameConstraints).flat();
      value.expect(bases.length > 0 && !fields.hasMore, 'invalid list');
      value.expect(bases.every(isConstraint), 'invalid name');
      return { nameConstraints, ...notUnderstood(mustUnderstand && !bases.every(hasKnownForm)) };
    },
  },
  '2.5.29.31': {
    name: 'CRL distribution points',
    check(value) {
      for (const point of value.enter().each()) {
        for (const names = point.optional(Field.First)?.enter(Field.First); names?.isAt(Form.Uri);) names.next();
      }
    },
  },
  '2.5.29.32': {
    name: 'certificate policies',
    check(value) {
      const ids = [...value.enter().each()].map((policy) => {
        new DerCursor(policy.bytes, true).objectId(Number.POSITIVE_INFINITY);
        return toLatin1(policy.next().contents);
      });
      demand(new Set(ids).size === ids.length, 'duplicate policy');
      return { hasPolicies: ids.length > 0 };
    },
  },
  '2.5.29.33': {
    name: 'policy mappings',
    check(value) {
      const ids = [...value.enter().each()].flatMap((pair) => [pair.enter(Tag.ObjectId), pair.enter(Tag.ObjectId)]);
      return { mapsAnyPolicy: ids.some(({ bytes }) => bytes.toHex() === ANY_POLICY) };
    },
  },
  '2.5.29.35': {
    name: 'authority key identifier',
    isNeverCritical: true,
    check: (value) => void value.enter().optional(Field.FirstPlain),
  },
  '2.5.29.36': {
    name: 'policy constraints',
    read(value) {
      const fields = value.enterLast();
      const [skipped, maxMappings = -1] = [Field.FirstPlain, Field.SecondPlain].map((tag) =>
        fields.isAt(tag) ? fields.int64(tag) : undefined,
      );
      return { requiresPolicy: skipped !== undefined, ...(maxMappings >= 0 && { maxMappings }) };
    },
  },
  '2.5.29.37': {
    name: 'extended key usage',
    read(value) {
      const usages = new Set<string>();
      for (const list = value.enterLast(); list.hasMore;) usages.add(list.objectId());
      const allows = (usage: string): boolean => usages.has(usage) || usages.has(Usage.Any);
      return { purposes: { client: allows(Usage.Client), server: allows(Usage.Server) } };
    },
  },
  '2.5.29.54': { name: 'inhibit anyPolicy', check: (value) => void value.int64() },
  '1.3.6.1.5.5.7.1.1': {
    name: 'authority information access',
    isNeverCritical: true,
    check: (value) => void [...value.enter().each()].map((access) => [access.objectId(), access.optional(Form.Uri)]),
  },
};

/** @throws Error that names the first malformed extension */
export function readExtensions(list: DerCursor | undefined, isVersion3: boolean): Extensions {
  const extensions: Extensions = {
    isCa: isVersion3 ? false : undefined,
    maxPathLength: Number.POSITIVE_INFINITY,
    maySignCertificates: true,
    purposes: { client: true, server: true },
    alternativeNames: [],
  };
  const seen = new Set<string>();
  for (const extension of list?.each() ?? []) {
    const id = extension.objectId();
    demand(!seen.has(id), 'duplicate extension');
    seen.add(id);
    const isCritical = extension.optionalBoolean();
    const value = extension.enter(Tag.OctetString);
    const syntax = SYNTAXES[id];
    Object.assign(extensions, notUnderstood(isCritical && (syntax === undefined || syntax.isNeverCritical === true)));
    if (syntax === undefined) continue;
    try {
      value.expect(!(isCritical && syntax.isNeverCritical), 'must not be critical');
      const read = syntax.read ?? (value.isStrict ? syntax.check : undefined);
      Object.assign(extensions, read?.(value, isCritical && isVersion3));
    } catch (cause) {
      throw new Error(`${syntax.name}: ${(cause as Error).message}`, { cause });
    }
  }
  return extensions;
}

function notUnderstood(isSo: boolean): Partial<Extensions> {
  return isSo ? { hasUnknownCriticalExtension: true } : {};
}

function isName(name: Element): boolean {
  const { tag, contents } = name;
  if (!hasKnownForm(name)) return true;
  if (tag === Form.Address) return contents.length === 4 || contents.length === 16;
  return contents.every((byte) => byte < 0x80) && (tag !== Form.Uri || hostOfUri(toLatin1(contents)) !== undefined);
}

function isConstraint(base: Element): boolean {
  const { tag, contents } = base;
  if (!hasKnownForm(base)) return true;
  if (tag === Form.Address) {
    if (contents.length !== 8 && contents.length !== 32) return false;
    const mask = [...contents.subarray(contents.length / 2)].map((byte) => byte.toString(2).padStart(8, '0'));
    return !mask.join('').includes('01');
  }
  const text = toLatin1(contents);
  if (tag === Form.Email && text.includes('@')) return isName(base) && parseMailbox(text) !== undefined;
  return isDomain(text.replace(/^\.(?=.)/, '')) && (tag !== Form.Uri || isIP(text) === 0);
}
