import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ChatId } from '../../../model';
import type { ListedGroup } from '../../../network';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { FlagOf } from '../../components/flag';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { SwitchRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { describeGroup, enterGroup } from '../../widgets/club/listed-groups';
import { ConfirmPurge } from '../../widgets/club/moderation-sheets';
import { markChanged, useAdminData } from './changes';
import { BoardCard } from './server/board';

const FIRST = 10;

/** The admin's card of listed groups. */
export function Groups(): JSX.Element {
  const { listed } = useParley();
  const { value, problem } = useAdminData(() => listed.list());
  const [showsAll, setShowsAll] = useState(false);
  const [opened, setOpened] = useState<ChatId>();
  const groups = value ?? [];
  const chosen = groups.find(({ id }) => id === opened);
  const create = (
    <Button look="soft" compact icon="add" onClick={() => go({ at: 'create' })}>
      {t('create.group')}
    </Button>
  );
  return (
    <BoardCard title={t('listed.title')} action={create}>
      {(showsAll ? groups : groups.slice(0, FIRST)).map(group => (
        <Row
          key={group.id}
          picture={<FlagOf address={group.id} name={group.title} shape={group.kind} size={36} />}
          label={<bdi class="name">{group.title}</bdi>}
          detail={describeGroup(group) + (group.forEveryone ? ` · ${t('listed.everyone')}` : '')}
          arrow
          onClick={() => setOpened(group.id)}
        >
          {group.admins === 0 && <span class="warn">{t('listed.noAdmin')}</span>}
        </Row>
      ))}
      {groups.length > FIRST && !showsAll && (
        <Row label={<span class="link">{t('member.more')}</span>} onClick={() => setShowsAll(true)} />
      )}
      {value?.length === 0 && <p class="board-text quiet">{t('listed.none')}</p>}
      {problem && (
        <div class="board-text">
          <ErrorMessage of={problem} />
        </div>
      )}
      {chosen && <GroupSheet group={chosen} onClose={() => setOpened(undefined)} />}
    </BoardCard>
  );
}

function GroupSheet({ group, onClose }: { group: ListedGroup; onClose: () => void }): JSX.Element {
  const parley = useParley();
  const { problem, run } = useAction();
  const [isDeleting, setDeleting] = useState(false);
  const { id, kind, title, state, forEveryone } = group;
  if (isDeleting) {
    const close = (): void => {
      onClose();
      markChanged();
    };
    return (
      <ConfirmPurge
        what={{ chats: [id] }}
        title={t('purge.chat', { title })}
        text={t('purge.chat.text')}
        onClose={close}
      />
    );
  }
  const isMember = state === 'member';
  return (
    <Sheet
      title={title}
      picture={<FlagOf address={id} name={title} shape={kind} size={64} />}
      text={describeGroup(group)}
      onClose={onClose}
    >
      <Card>
        <SwitchRow
          icon="addPerson"
          label={t('listed.everyone')}
          detail={t('listed.everyone.text')}
          checked={forEveryone}
          onChange={isOn => void run(() => parley.listed.setForEveryone(id, isOn).finally(markChanged))}
        />
        <Row
          icon="chat"
          label={t(isMember ? 'join.open' : 'join')}
          detail={!isMember && t('listed.joinAsAdmin')}
          onClick={() => void run(() => enterGroup(parley, group))}
        />
        <Row icon="trash" label={t('listed.delete')} danger onClick={() => setDeleting(true)} />
      </Card>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
