import { isIP } from 'node:net';
import { toLatin1 } from '@kontiki/std';
import { type Element, Tag } from './der.js';
import { DerCursor, demand } from './der-cursor.js';
import { Form, hasKnownForm, hostOfUri, isDomain, parseMailbox } from './general-names.js';

/** Tags of the optional fields `[0]` and `[1]`, with elements inside or with a plain value. */
const Field = { First: 0xa0, Second: 0xa1, FirstPlain: 0x80, SecondPlain: 0x81 } as const;

interface Syntax {
  readonly name: string;
  readonly isNeverCritical?: true;
  /** @throws Error if the value is malformed */
  check(value: DerCursor): unknown;
}

/** The extensions that etcd parses. @see RFC 5280 §4.2 */
const SYNTAXES: Readonly<Record<string, Syntax>> = {
  '2.5.29.14': {
    name: 'subject key identifier',
    isNeverCritical: true,
    check: (value) => value.enter(Tag.OctetString),
  },
  '2.5.29.15': { name: 'key usage', check: (value) => value.bitString() },
  '2.5.29.17': {
    name: 'subject alternative name',
    check(value) {
      for (const names = value.enter(); names.hasMore;) demand(isName(names.next()), 'invalid name');
    },
  },
  '2.5.29.19': {
    name: 'basic constraints',
    check(value) {
      const fields = value.enter();
      fields.optionalBoolean();
      if (fields.isAt(Tag.Integer)) fields.int64();
    },
  },
  '2.5.29.30': {
    name: 'name constraints',
    check(value) {
      const fields = value.enter();
      const subtrees = [Field.First, Field.Second].flatMap((tag) => [...(fields.optional(tag)?.each() ?? [])]);
      demand(subtrees.length > 0 && !fields.hasMore, 'invalid list');
      for (const subtree of subtrees) demand(isConstraint(subtree.next()), 'invalid name');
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
        new DerCursor(policy.bytes).objectId(Number.POSITIVE_INFINITY);
        return toLatin1(policy.next().contents);
      });
      demand(new Set(ids).size === ids.length, 'duplicate policy');
    },
  },
  '2.5.29.33': {
    name: 'policy mappings',
    check: (value) => [...value.enter().each()].map((pair) => [pair.enter(Tag.ObjectId), pair.enter(Tag.ObjectId)]),
  },
  '2.5.29.35': {
    name: 'authority key identifier',
    isNeverCritical: true,
    check: (value) => value.enter().optional(Field.FirstPlain),
  },
  '2.5.29.36': {
    name: 'policy constraints',
    check(value) {
      const fields = value.enter();
      for (const tag of [Field.FirstPlain, Field.SecondPlain]) if (fields.isAt(tag)) fields.int64(tag);
    },
  },
  '2.5.29.37': {
    name: 'extended key usage',
    check(value) {
      for (const usages = value.enter(); usages.hasMore;) usages.objectId();
    },
  },
  '2.5.29.54': { name: 'inhibit anyPolicy', check: (value) => value.int64() },
  '1.3.6.1.5.5.7.1.1': {
    name: 'authority information access',
    isNeverCritical: true,
    check: (value) => [...value.enter().each()].map((access) => [access.objectId(), access.optional(Form.Uri)]),
  },
};

/** @throws Error that names the first extension which etcd could not parse */
export function checkExtensions(extensions: DerCursor): void {
  for (const extension of extensions.each()) {
    const syntax = SYNTAXES[extension.objectId()];
    const isCritical = extension.optionalBoolean();
    const value = extension.enter(Tag.OctetString);
    if (syntax === undefined) continue;
    try {
      demand(!(isCritical && syntax.isNeverCritical), 'must not be critical');
      syntax.check(value);
    } catch (cause) {
      throw new Error(`${syntax.name}: ${(cause as Error).message}`, { cause });
    }
  }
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
