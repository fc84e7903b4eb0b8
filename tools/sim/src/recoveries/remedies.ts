import { MemberRemovedError } from '@kontiki/datadir';

/** A step that a refusal names. */
export type Remedy =
  | { readonly kind: 'delete'; readonly path: string }
  | { readonly kind: 'remove the flag' | 'check the directory' | 'empty the directory' | 'force' };

/** Reads the steps from the message, as an operator does. */
export function remediesOf(error: Error): readonly Remedy[] {
  const text = `${error.message} ${error instanceof MemberRemovedError ? error.remedy : ''}`;
  return [
    ...text.matchAll(/\b[Dd]elete (\/\S*[a-z])/g).map(([, path]): Remedy => ({ kind: 'delete', path: path! })),
    ...(/remove the flag/i.test(text) ? [{ kind: 'remove the flag' } as const] : []),
    ...(/check --data-dir/i.test(text) ? [{ kind: 'check the directory' } as const] : []),
    ...(/force the member/.test(text) ? [{ kind: 'force' } as const] : []),
    ...(/with an empty data directory/.test(text) ? [{ kind: 'empty the directory' } as const] : []),
  ];
}
