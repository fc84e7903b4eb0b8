import { decodeText, fromBytes, fromUtf8, type Key, showKey } from '@kontiki/transfer';
import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { KeyValue } from '../../api/range-response.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Choice } from '../../ui/choice.js';
import { Confirm } from '../../ui/confirm.js';
import { CopyButton } from '../../ui/copy.js';
import { Loading } from '../../ui/loading.js';
import { Menu } from '../../ui/menu.js';
import { saveFile } from '../../ui/save-file.js';
import { Problem } from '../../ui/task.js';
import { TimeLeft } from '../../ui/time-left.js';
import { Written } from '../../ui/written.js';
import { drafts } from '../../values/drafts.js';
import { detectFormat, FORMATS, formatsOf, type ShownFormat } from '../../values/formats.js';
import { AccessToKey } from '../access/access-to-key.js';
import { Highlighted } from './highlighted.js';
import { HistoryView } from './history-view.js';
import { Breadcrumb, selecting } from './links.js';
import { MoveDialog } from './move-dialog.js';
import { UploadDialog } from './upload-dialog.js';
import { useKey } from './use-key.js';
import { useShownValue } from './use-shown-value.js';
import { ValueEditor } from './value-editor.js';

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
  const { router, rights, newKeyPrefix } = useSession();
  const { isLoaded, kv, error } = useKey(name, revision);
  const draft = isReadOnly ? undefined : drafts.get(name);
  const [chosen, setChosen] = useState<ShownFormat | undefined>(draft?.format);
  const [isEditing, setEditing] = useState(draft !== undefined);
  const [asked, setAsked] = useState<'move' | 'duplicate' | 'upload' | 'delete'>();
  // Only root may read the roles of others.
  const tabs = TABS.filter((each) => each !== 'access' || rights.value.isRoot);
  const tab = tabs.find((each) => each === router.route.value.params['tab']) ?? 'value';
  const formats = kv === undefined ? FORMATS : formatsOf(kv.value);
  const detected = kv === undefined ? 'text' : detectFormat(name, kv.value);
  const format = chosen !== undefined && formats.includes(chosen) ? chosen : detected;
  // An object of Kubernetes can only be edited as bytes.
  const edited = format === 'kubernetes' ? 'hex' : format;
  const menu = [
    !isReadOnly && { label: t('upload.replace'), onSelect: () => setAsked('upload') },
    !isReadOnly && { label: t('move.rename'), onSelect: () => setAsked('move') },
    // It may be copied to where the user may write.
    newKeyPrefix !== undefined &&
      revision === undefined && { label: t('move.duplicate'), onSelect: () => setAsked('duplicate') },
    !isReadOnly && { label: t('delete.some'), onSelect: () => setAsked('delete'), isDangerous: true },
  ].filter((each) => each !== false);
  const dialog = { onClose: () => setAsked(undefined), onChanged };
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
        {tab === 'value' && kv !== undefined && (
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
          <button type="button" data-shortcut="e" onClick={() => setEditing(true)}>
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
      {tab === 'history' ? (
        <HistoryView name={name} current={kv} isReadOnly={isReadOnly} />
      ) : tab === 'access' ? (
        <AccessToKey name={name} />
      ) : kv !== undefined && isEditing ? (
        <ValueEditor
          key={edited}
          name={name}
          kv={kv}
          format={edited}
          onSaved={() => setEditing(false)}
          onCancel={() => setEditing(false)}
        />
      ) : kv !== undefined ? (
        <>
          {format === 'kubernetes' && <p class="muted">{t('kubernetes')}</p>}
          <Value value={kv.value} format={format} />
        </>
      ) : (
        isLoaded && <p class="muted">{t(revision === undefined ? 'key.missing' : 'key.missingThen')}</p>
      )}
      {asked === 'delete' && kv !== undefined && <DeleteKeyDialog kv={kv} {...dialog} />}
      {asked === 'upload' && kv !== undefined && <UploadDialog name={name} kv={kv} {...dialog} />}
      {(asked === 'move' || asked === 'duplicate') && (
        <MoveDialog
          kind={asked}
          sources={[{ key: name }]}
          from={name}
          onMoved={(key) => router.set(selecting({ key }))}
          {...dialog}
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

/** Longer values are shown in full only on request. */
const MAX_SHOWN = 200_000;

function Value({ value, format }: ValueProps): JSX.Element {
  const { text, format: shown } = useShownValue(value, format);
  const [isWhole, setWhole] = useState(false);
  // What is stored, not its indented text or its dump. The clipboard holds text only, and ends it at a zero.
  const copied = useMemo(() => {
    const stored = decodeText(value);
    return stored === undefined || stored.includes('\0')
      ? { text: btoa(fromBytes(value)), form: 'base64' }
      : { text: stored };
  }, [value]);
  if (text === undefined) return <Loading />;
  if (text === '') return <p class="muted">{t('value.empty')}</p>;
  return (
    <>
      <div class="value-frame">
        <CopyButton {...(shown === 'kubernetes' ? { text, form: 'YAML' } : copied)} />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
        <pre class={shown === 'hex' ? 'value hex' : 'value'} tabIndex={0}>
          <Highlighted text={isWhole ? text : text.slice(0, MAX_SHOWN)} format={shown} />
        </pre>
      </div>
      {!isWhole && text.length > MAX_SHOWN && (
        <button type="button" onClick={() => setWhole(true)}>
          {t('value.showAll', { count: text.length })}
        </button>
      )}
    </>
  );
}

interface DeleteKeyDialogProps {
  readonly kv: KeyValue;
  readonly onClose: () => void;
  readonly onChanged: () => void;
}

function DeleteKeyDialog({ kv: current, onClose, onChanged }: DeleteKeyDialogProps): JSX.Element {
  const { keys } = useSession();
  // The key follows changes, but only what was seen is deleted.
  const [kv] = useState(current);
  const remove = async (): Promise<void> => {
    const done = await keys.write([{ type: 'delete', key: kv.key, expected: kv.modRevision }]);
    if (done === undefined) throw new Error(t('key.changedMeanwhile'));
    onChanged();
  };
  return (
    <Confirm title={t('delete.title')} action={t('delete')} isDangerous run={remove} onClose={onClose}>
      <p>
        <strong class="key-name">{showKey(kv.key)}</strong>
      </p>
      <p>{t('delete.explained')}</p>
    </Confirm>
  );
}
