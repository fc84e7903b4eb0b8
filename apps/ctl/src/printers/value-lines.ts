import { type DiffLine, diffLines } from '@kontiki/transfer/differences';
import { hiddenValue, looksSecret, wholeValue } from './hidden-values.js';

const SIGNS = { same: ' ', removed: '-', added: '+' } as const;

export interface Versions {
  readonly key: string;
  /** One character per byte. `undefined` if the key does not exist. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/**
 * The lines below a key, each behind a sign: those that differ with some context, or all of a value that has nothing to be
 * compared with. Only LF ends a line, so all other bytes stay together.
 */
export function valueLines({ key, before, after }: Versions, showsSecrets: boolean): readonly string[] {
  const versions = [before, after].map((value) => (value === undefined ? undefined : wholeValue(value)));
  const isHidden = !showsSecrets && looksSecret(key, versions);
  const whole = (kind: 'removed' | 'added', value: string | undefined): DiffLine[] =>
    value === undefined
      ? []
      : (isHidden ? hiddenValue(value.length) : value).split('\n').map((text) => ({ kind, text }));
  if (before === after) return ['  (the value is the same)'];
  const lines =
    before && after && !isHidden ? diffLines(before, after) : [...whole('removed', before), ...whole('added', after)];
  return lines.map((line) =>
    line.kind === 'skipped' ? `  ... ${line.count} equal lines` : `  ${SIGNS[line.kind]} ${line.text}`,
  );
}
