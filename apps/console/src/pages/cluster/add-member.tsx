import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { Command } from '../../ui/copy.js';
import { Dialog } from '../../ui/dialog.js';
import { hexOf, type MemberState } from './cluster-state.js';
import { startCommand } from './start-command.js';

interface AddMemberProps {
  readonly onAdded: (id: string) => void;
  readonly onClose: () => void;
}

export function AddMember({ onAdded, onClose }: AddMemberProps): JSX.Element {
  const { gateway } = useSession();
  const [url, setUrl] = useState('');
  const [isLearner, setLearner] = useState(true);
  const add = async (): Promise<void> => {
    const request = { peerURLs: [url.trim()], isLearner, autoPromote: isLearner };
    const { member } = await gateway.call<{ readonly member: { readonly ID: string } }>('cluster/member/add', request);
    onAdded(hexOf(member.ID));
  };
  return (
    <Confirm title={t('member.add')} action={t('member.add')} run={add} onClose={onClose}>
      <label class="field">
        {t('member.peerUrl')}
        <input
          required
          placeholder="http://10.0.0.4:2380"
          value={url}
          onInput={(event) => setUrl(event.currentTarget.value)}
        />
      </label>
      <label class="check">
        <input type="checkbox" checked={isLearner} onChange={(event) => setLearner(event.currentTarget.checked)} />
        {t('member.asLearner')}
      </label>
      <p>{t(isLearner ? 'member.addLearnerExplained' : 'member.addVoterExplained')}</p>
    </Confirm>
  );
}

interface StartMemberProps {
  readonly member: MemberState;
  readonly members: readonly MemberState[];
  readonly onClose: () => void;
}

/** The command for a member that was added, and whether it has started. */
export function StartMember({ member, members, onClose }: StartMemberProps): JSX.Element {
  const [name, setName] = useState(() => {
    let number = members.length;
    while (members.some((each) => each.name === `m${number}`)) number++;
    return `m${number}`;
  });
  return (
    <Dialog title={t('member.start')} onClose={onClose} isWide>
      <p>{t('member.startExplained')}</p>
      <label class="field">
        {t('key.name')}
        <input spellcheck={false} value={name} onInput={(event) => setName(event.currentTarget.value)} />
      </label>
      <Command text={startCommand(name, member, members)} />
      <p role="status">
        <span class={member.name === '' ? 'dot bad' : 'dot good'}>
          {member.name === '' ? t('member.awaited') : t('member.started', { member: member.name })}
        </span>
      </p>
    </Dialog>
  );
}
