import type { Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { t } from '../i18n/index.js';
import { Loading } from './loading.js';
import { LongText } from './long-text.js';
import { usePages } from './pager.js';
import { Problem } from './task.js';
import { useJob } from './use-job.js';

const KINDS: Readonly<Record<string, string>> = { ' ': 'same', '−': 'removed', '+': 'added' };
const NONE = new Uint8Array();

interface DiffViewProps {
  readonly name: Key;
  /** `undefined`: the key did not exist. */
  readonly before: Uint8Array<ArrayBuffer> | undefined;
  readonly after: Uint8Array<ArrayBuffer> | undefined;
  /** Shows added lines like unchanged ones, for a value that has nothing to be compared with. */
  readonly isUnmarked?: boolean;
  /** Compares JSON with its own spaces and line breaks. Default: both values are indented alike. */
  readonly isJsonAsStored?: boolean;
}

/** The differences of two values, line by line. */
export function DiffView({
  name,
  before = NONE,
  after = NONE,
  isUnmarked = false,
  isJsonAsStored = false,
}: DiffViewProps): JSX.Element {
  const input = useMemo(() => [name, before, after, isJsonAsStored] as const, [name, before, after, isJsonAsStored]);
  const { result: pages, error, isStale } = useJob('compare', input);
  if (error !== undefined) return <Problem error={error} />;
  if (pages === undefined) return <Loading />;
  return <DiffPages {...{ pages, isStale, isUnmarked }} />;
}

interface DiffPagesProps extends Pick<DiffViewProps, 'isUnmarked'> {
  /** As `diffPages` returns them. */
  readonly pages: readonly string[];
  readonly isStale?: boolean;
}

/** Differences that the worker has found. */
export function DiffPages({ pages, isStale = false, isUnmarked = false }: DiffPagesProps): JSX.Element {
  const [[page], pager] = usePages(pages, 1);
  if (page === undefined && isUnmarked) return <pre class="diff" />;
  if (page === undefined) return isStale ? <Loading /> : <p class="muted">{t('diff.none')}</p>;
  return (
    <>
      {pager}
      <pre class="diff" aria-busy={isStale}>
        {page
          .split('\n')
          .map((line) => (isUnmarked ? line.replace(/^\+/, ' ') : line))
          .map((line, i) => (
            <span key={i} class={KINDS[line[0]!] ?? 'skipped'}>
              {line[0]! in KINDS ? <LongText text={line} /> : t('diff.skipped', { count: Number(line) })}
            </span>
          ))}
      </pre>
    </>
  );
}
