import type { Purpose } from '@kontiki/daemon/tls';
import type { Random } from '@kontiki/std';
import { createDraft, type Draft, issue, keyOf } from './draft.js';
import { NAME_FORMS, POLICIES, POLICY_RULES, TOPICS, type Variation } from './variations.js';

export interface Chain {
  readonly trusted: readonly Buffer[];
  /** The leaf is first. */
  readonly sent: readonly Buffer[];
  readonly purpose: Purpose;
  /** How it differs from an ordinary chain. */
  readonly changes: readonly string[];
  /** Kontiki may reject it although Go accepts it. */
  readonly mayBeStricter: boolean;
}

/** For each variation, a chain whose intermediate CA has it. */
export function basicChains(): Chain[] {
  return Object.values(TOPICS)
    .flat()
    .map((variation) => {
      const [root, middle, leaf] = [createDraft('ca0', true), createDraft('ca1', true), createDraft('leaf', false)];
      variation.apply(middle, root);
      return {
        trusted: [issue(root, root)],
        sent: [issue(leaf, middle), issue(middle, root)],
        purpose: 'client',
        changes: [`ca1: ${variation.name}`],
        mayBeStricter: variation.mayBeStricter ?? false,
      };
    });
}

/** A chain of one to five certificates with a few variations, and sometimes with further paths. */
export function randomChain(random: Random): Chain {
  const pick = <T>(all: readonly T[]): T => all[random.int(all.length)]!;
  const last = pick([0, 1, 1, 2, 2, 2, 3, 4]);
  const labels = Array.from({ length: last + 1 }, (_, i) => (i === last ? 'leaf' : `ca${i}`));
  const drafts = labels.map((label, i) => createDraft(label, i < last));
  const signerOf = (i: number): Draft => drafts[Math.max(0, i - 1)]!;
  const anyLevel = (): number => random.int(drafts.length);
  const anyTopic = (): readonly Variation[] => pick(Object.values(TOPICS));
  const changes = [`length ${drafts.length}`];
  let mayBeStricter = false;
  const varyDraft = (label: string, draft: Draft, signer: Draft, variations: readonly Variation[]): void => {
    const variation = pick(variations);
    variation.apply(draft, signer);
    changes.push(`${label}: ${variation.name}`);
    mayBeStricter ||= variation.mayBeStricter ?? false;
  };
  const vary = (i: number, variations: readonly Variation[]): void =>
    varyDraft(labels[i]!, drafts[i]!, signerOf(i), variations);
  const sometimes = (change: string): boolean => random.int(10) === 0 && changes.push(change) > 0;

  const focus = pick(['names', 'names', 'policies', 'topic', 'topic', 'mixture', 'damage']);
  if (focus === 'names') {
    const form = pick(NAME_FORMS);
    vary(random.int(Math.max(1, last)), pick([form, form, pick(NAME_FORMS)]).constraints);
    vary(pick([last, last, anyLevel()]), form.names);
  } else if (focus === 'policies') {
    for (let i = 1; i < last; i++) for (const each of [POLICIES, POLICY_RULES]) if (random.int(5) > 0) vary(i, each);
  } else if (focus === 'damage') {
    const i = anyLevel();
    vary(i, anyTopic());
    vary(i, [damage(random)]);
  } else {
    const topic = anyTopic();
    for (let left = random.int(3); left >= 0; left--) vary(anyLevel(), focus === 'topic' ? topic : anyTopic());
  }

  const path = drafts.map((draft, i) => issue(draft, signerOf(i)));
  const trusted = [sometimes('any certificate is the anchor') ? pick(path) : path[0]!];
  const others = path.slice(sometimes('the root is sent') ? 0 : 1, -1).reverse();
  if (sometimes('an intermediate is missing')) others.pop();
  if (sometimes('cross-signed')) {
    const [root, original] = [createDraft('other root', true), pick(drafts)];
    const cross = { ...createDraft('cross', true), subject: original.subject, key: original.key };
    if (random.int(2) === 0) varyDraft('cross', cross, root, anyTopic());
    others.push(issue(cross, root), issue(root, original));
    trusted.splice(0, random.int(2), issue(root, root));
  }
  if (sometimes('a namesake with another key')) {
    const namesake = { ...pick(drafts), key: keyOf('namesake') };
    pick([trusted, others]).splice(0, random.int(2), issue(namesake, namesake));
  }
  if (sometimes('an unrelated certificate')) {
    const unrelated = createDraft('unrelated', true);
    varyDraft('unrelated', unrelated, unrelated, anyTopic());
    pick([trusted, others]).push(issue(unrelated, unrelated));
  }
  const sent = [path[last]!];
  while (others.length > 0) sent.push(...others.splice(random.int(others.length), 1));
  return { trusted, sent, purpose: pick(['client', 'server'] as const), changes, mayBeStricter };
}

/** Flips one bit before signing, most often in the extensions, which come last. */
function damage(random: Random): Variation {
  const [fromEnd, bit] = [random.int(random.int(3) === 0 ? 300 : 30), random.int(8)];
  return {
    name: `bit ${bit} flipped, ${fromEnd} bytes before the end`,
    mayBeStricter: true,
    apply(draft) {
      draft.damage = (signed) => {
        signed[signed.length - 1 - (fromEnd % signed.length)]! ^= 1 << bit;
      };
    },
  };
}
