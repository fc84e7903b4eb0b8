import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { Dialog } from '../../ui/dialog.js';
import { Menu, type MenuItem } from '../../ui/menu.js';
import { Scroller } from '../../ui/scroller.js';
import { sizeText } from '../../ui/size-text.js';
import { AddMember, StartMember } from './add-member.js';
import { type ClusterState, idOf, type MemberState } from './cluster-state.js';
import { ConsoleLink } from './console-link.js';

interface MembersProps {
  readonly state: ClusterState;
  readonly isReadOnly: boolean;
  readonly onChanged: () => void;
}

type Action = 'promote' | 'lead' | 'remove';

interface Asked {
  readonly action: Action;
  readonly member: MemberState;
}

const METHODS: Readonly<Record<Action, (id: string) => readonly [method: string, request: object]>> = {
  promote: (ID) => ['cluster/member/promote', { ID }],
  lead: (targetID) => ['maintenance/transfer-leadership', { targetID }],
  remove: (ID) => ['cluster/member/remove', { ID }],
};

/** All members, and what can be done with each. */
export function Members({ state, isReadOnly, onChanged }: MembersProps): JSX.Element {
  const { gateway } = useSession();
  const [asked, setAsked] = useState<Asked>();
  const [isAdding, setAdding] = useState(false);
  /** The id of the member whose start command is shown. */
  const [startedId, setStartedId] = useState<string>();
  const started = state.members.find(({ id }) => id === startedId);
  const leader = state.members.find(({ isLeader }) => isLeader);

  const itemsOf = (member: MemberState): readonly MenuItem[] => {
    const item = (action: Action, isDangerous = false): MenuItem => ({
      label: t(`member.${action}`),
      onSelect: () => setAsked({ action, member }),
      isDangerous,
    });
    return [
      ...(member.name === '' ? [{ label: t('member.start'), onSelect: () => setStartedId(member.id) }] : []),
      ...(member.isLearner && member.isConnected ? [item('promote')] : []),
      ...(leader !== undefined && member.isConnected && !member.isLearner && !member.isLeader ? [item('lead')] : []),
      item('remove', true),
    ];
  };
  const run = async (): Promise<void> => {
    const { action, member } = asked!;
    await gateway.call(...METHODS[action](idOf(member.id)));
    onChanged();
  };
  return (
    <section class="card">
      <div class="bar">
        <h2>{t('members')}</h2>
        <span class="space" />
        {!isReadOnly && (
          <button type="button" onClick={() => setAdding(true)} disabled={leader === undefined}>
            {t('member.add')}
          </button>
        )}
      </div>
      <Scroller label={t('members')}>
        <table>
          <thead>
            <tr>
              <th scope="col">{t('member.name')}</th>
              <th scope="col">{t('member.role')}</th>
              <th scope="col">{t('member.state')}</th>
              <th scope="col" class="if-wide">
                {t('member.version')}
              </th>
              <th scope="col" class="if-wide">
                {t('cluster.database')}
              </th>
              <th scope="col" class="if-wide">
                {t('member.clients')}
              </th>
              <th scope="col" class="if-wide">
                {t('member.peers')}
              </th>
              {!isReadOnly && (
                <th scope="col">
                  <span class="unseen">{t('actions')}</span>
                </th>
              )}
            </tr>
          </thead>
          <tbody>
            {state.members.map((member) => (
              <tr key={member.id}>
                <th scope="row">
                  {member.name || '–'}
                  {member.isThis && <span class="badge">{t('member.this')}</span>}
                  <div class="muted id">{member.id}</div>
                </th>
                <td>{roleOf(member)}</td>
                <td>
                  <span class={member.isConnected && member.trouble.length === 0 ? 'dot good' : 'dot bad'}>
                    {stateOf(member)}
                  </span>
                  <div class="muted if-narrow">
                    {member.version} {databaseOf(member)}
                  </div>
                </td>
                <td class="if-wide">{member.version ?? '–'}</td>
                <td class="if-wide size">{databaseOf(member) || '–'}</td>
                <td class="if-wide id">{member.clientUrls.join(' ')}</td>
                <td class="if-wide id">{member.peerUrls.join(' ')}</td>
                {!isReadOnly && (
                  <td class="end">
                    <Menu label={t('member.actions', { member: member.name || member.id })} items={itemsOf(member)} />
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
      {asked?.action === 'lead' && leader?.isThis === false ? (
        <Dialog title={t('member.lead')} onClose={() => setAsked(undefined)}>
          <p>
            {t('member.askLeader')} <ConsoleLink member={leader} />
          </p>
        </Dialog>
      ) : (
        asked !== undefined && (
          <Confirm
            title={t(`member.${asked.action}`)}
            action={t(`member.${asked.action}`)}
            isDangerous={asked.action === 'remove'}
            run={run}
            onClose={() => setAsked(undefined)}
          >
            <p>{t(`member.${asked.action}Explained`, { member: asked.member.name || asked.member.id })}</p>
          </Confirm>
        )
      )}
      {isAdding && (
        <AddMember
          onAdded={(id) => {
            setStartedId(id);
            onChanged();
          }}
          onClose={() => setAdding(false)}
        />
      )}
      {started !== undefined && (
        <StartMember member={started} members={state.members} onClose={() => setStartedId(undefined)} />
      )}
    </section>
  );
}

function roleOf({ isLeader, isLearner, isConnected }: MemberState): string {
  if (isLeader) return t('role.leader');
  if (isLearner) return t('role.learner');
  return isConnected ? t('role.follower') : '–';
}

function databaseOf({ sizeBytes }: MemberState): string {
  return sizeBytes === undefined ? '' : sizeText(sizeBytes);
}

function stateOf({ name, lag, isConnected, trouble }: MemberState): string {
  if (name === '') return t('member.unstarted');
  if (!isConnected) return t('member.silent');
  if (trouble.length > 0) return trouble.map((kind) => t(`trouble.${kind}`)).join(', ');
  if (lag === undefined) return t('member.connected');
  return lag === 0 ? t('member.current') : t('member.entries', { count: lag });
}
