import type { JSX } from 'preact';
import type { Conversation } from '../../../model';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { describeState } from './describe';
import { GroupInviteSheet } from './invite-sheets';

/** The row that opens a group's invite links. It works even if the members fail to load. */
export function GroupLinkRow({ conversation }: { conversation: Conversation }): JSX.Element {
  const { links } = useParley();
  const { value, reload } = useLoad(
    async () => (conversation.listed ? [] : links.list(conversation.id)),
    [conversation.id],
  );
  const live = value?.filter(({ state }) => state === 'live') ?? [];
  const open = (): void =>
    present(close => (
      <GroupInviteSheet
        conversation={conversation}
        onClose={() => {
          close();
          reload();
        }}
      />
    ));
  const detail = live.length > 1 ? t('link.count', { count: live.length }) : live[0] && describeState(live[0]);
  return <Row icon="link" label={t('link.invite')} detail={detail} arrow onClick={open} />;
}
