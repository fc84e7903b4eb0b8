import { decodeText, fromBytes, fromUtf8, type Key, showKey } from '@kontiki/transfer';
import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { KeyValue } from '../../../api/range-response.js';
import { t } from '../../../i18n/index.js';
import { useSession } from '../../../session/session.js';
import { Choice } from '../../../ui/choice.js';
import { CopyButton } from '../../../ui/copy.js';
import { Loading } from '../../../ui/loading.js';
import { Menu } from '../../../ui/menu.js';
import { saveFile } from '../../../ui/save-file.js';
import { Problem } from '../../../ui/task.js';
import { TimeLeft } from '../../../ui/time-left.js';
import { Written } from '../../../ui/written.js';
import { drafts } from '../../../values/drafts.js';
import { detectFormat, FORMATS, formatsOf, type ShownFormat } from '../../../values/formats.js';
import { AccessToKey } from '../../access/access-to-key.js';
import { DeleteDialog } from '../../actions/delete-dialog.js';
import { MoveDialog } from '../../actions/move-dialog.js';
import { RestoreDialog } from '../../actions/restore-dialog.js';
import { TtlDialog } from '../edit/ttl-dialog.js';
import { UploadDialog } from '../edit/upload-dialog.js';
import { ValueEditor } from '../edit/value-editor.js';
import { HistoryView } from '../history/history-view.js';
import { Breadcrumb, selecting } from '../links/links.js';
import { Highlighted } from './highlighted.js';
import { useKey } from './use-key.js';
import { useShownValue } from './use-shown-value.js';

interface KeyDetailsProps {
  readonly name: Key;
  /** Default: the current one, which follows changes. */
  readonly revision: number | undefined;
  readonly isReadOnly: boolean;
  /** Called when a key was created or deleted. */
  readonly onChanged: () => void;
}

const TABS = ['value', 'history', 'access'] as const;

/** One key: its value, its history, who may use it, and what can be done with it. */
export function KeyDetails({ name, revision, isReadOnly, onChanged }: KeyDetailsProps): JSX.Element {
  const session = useSession();
  const { router, rights, newKeyPrefix } = session;
  const { isLoaded, kv, error } = useKey(name, revision);
  const draft = isReadOnly ? undefined : drafts.get(name);
  const [chosen, setChosen] = useState<ShownFormat | undefined>(draft?.format);
  /** The key as it was when the editing began. The editor stays whatever becomes of the key. */
  const [editing, setEditing] = useState(draft && { kv: draft.base });
  const isEditing = editing !== undefined;
  const [asked, setAsked] = useState<'move' | 'duplicate' | 'upload' | 'ttl' | 'restore' | 'delete'>();
  /** A dialog stays, with what was entered, whatever becomes of the key. */
  const last = useRef(kv);
  last.current = kv ?? last.current;
  // Only root may read the roles of others.
  const tabs = TABS.filter((each) => each !== 'access' || rights.value.isRoot);
  const tab = tabs.find((each) => each === router.route.value.params['tab']) ?? 'value';
  const value = (editing ?? { kv }).kv?.value;
  const formats = useMemo(() => (value === undefined ? FORMATS : formatsOf(value)), [value]);
  const detected = useMemo(() => (value === undefined ? 'text' : detectFormat(name, value)), [name, value]);
  const format = chosen !== undefined && formats.includes(chosen) ? chosen : detected;
  // An object of Kubernetes can only be edited as bytes.
  const edited = format === 'kubernetes' ? 'hex' : format;
  const menu = [
    !isReadOnly && { label: t('upload.replace'), onSelect: () => setAsked('upload') },
    !isReadOnly && { label: t('ttl.change'), onSelect: () => setAsked('ttl') },
    revision !== undefined &&
      session.canWrite(name) && { label: t('restore.some'), onSelect: () => setAsked('restore') },
    !isReadOnly && { label: t('move.rename'), onSelect: () => setAsked('move') },
    // It may be copied to where the user may write.
    newKeyPrefix !== undefined &&
      revision === undefined && { label: t('move.duplicate'), onSelect: () => setAsked('duplicate') },
    !isReadOnly && { label: t('delete.some'), onSelect: () => setAsked('delete'), isDangerous: true },
  ].filter((each) => each !== false);
  const onClose = (): void => setAsked(undefined);
  const selection = [{ key: name, modRevision: kv?.modRevision }];
  return (
    <article class="details">
      <header>
        <div class="title-bar">
          <Breadcrumb name={name} />
          <CopyButton text={fromUtf8(name) ?? showKey(name)} />
        </div>
        {kv !== undefined && <Facts kv={kv} isNow={revision === undefined} />}
      </header>
      <div class="bar">
        <Choice
          label={t('view')}
          options={tabs.map((each) => [each, t(each)] as const)}
          value={tab}
          onChange={(next) => router.set({ tab: next === 'value' ? '' : next })}
        />
        <span class="space" />
        {tab === 'value' && (kv !== undefined || isEditing) && (
          <Choice
            label={t('format')}
            options={formats.map((each) => [each, t(`format.${each}`)] as const)}
            value={isEditing ? edited : format}
            onChange={setChosen}
          />
        )}
        {tab === 'value' && kv !== undefined && !isEditing && (
          <button type="button" onClick={() => saveFile(showKey(name).split('/').at(-1) || 'value', [kv.value])}>
            {t('download')}
          </button>
        )}
        {!isReadOnly && tab === 'value' && kv !== undefined && !isEditing && (
          <button type="button" data-shortcut="e" onClick={() => setEditing({ kv })}>
            {t(edited === format ? 'edit' : 'edit.bytes')}
          </button>
        )}
        {menu.length > 0 && tab === 'value' && kv !== undefined && !isEditing && (
          <Menu label={t('actions')} items={menu}>
            <span class="if-wide">{t('actions')} </span>⋯
          </Menu>
        )}
      </div>
      <Problem error={error} />
      {!isLoaded && error === undefined && <Loading />}
      {tab === 'value' && isEditing && isLoaded && kv === undefined && (
        <p class="note" role="alert">
          {t('key.deletedWhileEdited')}
        </p>
      )}
      {tab === 'history' ? (
        <HistoryView name={name} current={kv} isReadOnly={isReadOnly} />
      ) : tab === 'access' ? (
        <AccessToKey name={name} />
      ) : isEditing ? (
        <ValueEditor
          key={edited}
          name={name}
          kv={editing.kv}
          format={edited}
          onMerged={(theirs, next) => {
            setEditing({ kv: theirs });
            setChosen(next);
          }}
          onSaved={() => setEditing(undefined)}
          onCancel={() => setEditing(undefined)}
        />
      ) : kv !== undefined ? (
        <>
          {format === 'kubernetes' && <p class="muted">{t('kubernetes')}</p>}
          <Value value={kv.value} format={format} />
        </>
      ) : (
        isLoaded && <p class="muted">{t(revision === undefined ? 'key.missing' : 'key.missingThen')}</p>
      )}
      {asked === 'delete' && <DeleteDialog {...{ selection, onClose }} />}
      {asked === 'restore' && (
        <RestoreDialog revision={revision!} {...{ selection, onClose }} onComplete={() => router.set({ rev: '' })} />
      )}
      {asked === 'ttl' && <TtlDialog kv={last.current!} isDeleted={kv === undefined} {...{ onChanged, onClose }} />}
      {asked === 'upload' && <UploadDialog name={name} kv={last.current!} {...{ onChanged, onClose }} />}
      {(asked === 'move' || asked === 'duplicate') && (
        <MoveDialog
          kind={asked}
          sources={selection}
          from={name}
          onComplete={(key) => router.set(selecting({ key }))}
          onClose={onClose}
        />
      )}
    </article>
  );
}

function Facts({ kv, isNow }: { readonly kv: KeyValue; readonly isNow: boolean }): JSX.Element {
  const { modRevision, createRevision, version, value, lease } = kv;
  const facts: readonly (readonly [string, ComponentChildren])[] = [
    // The first version is both.
    ...(version > 1 ? [[t('fact.changed'), <Revision key="" revision={modRevision} />] as const] : []),
    [t('fact.created'), <Revision key="" revision={createRevision} />],
    [t('fact.version'), String(version)],
    [t('fact.size'), t('bytes', { count: value.length })],
    ...(lease === '' ? [] : [[t('fact.lease'), <code key="">{lease}</code>] as const]),
    ...(lease === '' || !isNow ? [] : [[t('lease.remaining'), <TimeLeft key={lease} lease={lease} />] as const]),
  ];
  return (
    <dl class="facts">
      {facts.map(([label, content]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{content}</dd>
        </div>
      ))}
    </dl>
  );
}

function Revision({ revision }: { readonly revision: number }): JSX.Element {
  return (
    <>
      {revision} <Written revision={revision} />
    </>
  );
}

interface ValueProps {
  readonly value: Uint8Array<ArrayBuffer>;
  readonly format: ShownFormat;
}

function Value({ value, format }: ValueProps): JSX.Element {
  const shown = useShownValue(value, format);
  // What is stored, not its indented text or its dump. The clipboard holds text only, and ends it at a zero.
  const copied = useMemo(() => {
    const stored = decodeText(value);
    return stored === undefined || stored.includes('\0')
      ? { text: btoa(fromBytes(value)), form: 'base64' }
      : { text: stored };
  }, [value]);
  if (shown === undefined) return <Loading />;
  const { text } = shown;
  if (text === '') return <p class="muted">{t('value.empty')}</p>;
  return (
    <div class="value-frame">
      <CopyButton {...(shown.format === 'kubernetes' ? { text, form: 'YAML' } : copied)} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
      <pre class={shown.format === 'hex' ? 'value hex' : 'value'} tabIndex={0}>
        <Highlighted {...shown} />
      </pre>
    </div>
  );
}
