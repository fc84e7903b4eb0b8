/* The audit log says `write` for each changed key, and has the number and the positions of the deletes beside it. */
import type { AuditLine, ConsoleFiles } from '@kontiki/transfer';

/** A long list of keys is logged in `parts`, each with the count of the whole call. */
export type CountedLine = AuditLine & {
  readonly deleted?: number;
  readonly deletes?: readonly number[];
  readonly parts?: number;
};

const DELETE_WORD = /(?<=^|\s)delete[ds]?(?:\s+|$)/gi;

/** The keys of a call, with `delete` for those that it has deleted. Lines of older members do not always tell which. */
export function keysTextOf({ keys = [], deleted = 0, deletes, parts, method }: CountedLine): string {
  if (deleted === 0) return keys.join(' ');
  const written = keys.filter((each) => each.startsWith('write '));
  // One range can account for the whole count, so that the other entries are puts.
  const isCounted = written.length === 1 || (written.length === deleted && !written.some((each) => each.endsWith(')')));
  const areDeleted = method !== 'KV/Txn' || (parts === undefined && isCounted);
  const accessAt = (at: number): string => {
    if (deletes !== undefined) return deletes.includes(at) ? 'delete' : 'write';
    return areDeleted ? 'delete' : 'write/delete';
  };
  return keys.map((each, at) => each.replace(/^write/, accessAt(at))).join(' ');
}

/** A search in which the word "delete" also finds the transactions and revoked leases that have deleted keys. */
export function findingDeletes(
  files: ConsoleFiles,
  text: string,
): { readonly source: ConsoleFiles; readonly text: string } {
  const rest = text.replace(DELETE_WORD, '');
  if (rest === text) return { source: files, text };
  const isDelete = ({ deleted = 0, method, user, target, keys }: CountedLine): boolean =>
    deleted > 0 || /delete/i.test(JSON.stringify([method, user, target, keys]));
  const file = async <Content>(name: string, signal?: AbortSignal): Promise<Content> => {
    const page = await files.file<Content & { readonly lines?: readonly CountedLine[] }>(name, signal);
    return { ...page, lines: page.lines?.filter(isDelete) };
  };
  return { source: { file }, text: rest.trim() };
}
