/** The sheets that invite people: to a group, to the user, and to a private network. */
import type { JSX } from 'preact';
import type { Conversation } from '../../model';
import type { Network } from '../../network';
import { PosterSheet } from '../approval/poster';
import { present } from '../components/modal';
import { QrCode } from '../components/qr-code';
import { Card, Row } from '../components/row';
import { Sheet } from '../components/sheet';
import { HistoryRow } from '../details/history-switch';
import { Admins } from '../network/admins';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { LinkSheet } from './link-sheet';
import { PasteField } from './paste-field';
import { opensElsewhere, ShareButtons } from './share-link';

interface Props {
  onClose: () => void;
}

const DAYS = [1, 7, 30];
const USES = [1, 25, 100];

export function GroupInviteSheet({ conversation, onClose }: Props & { conversation: Conversation }): JSX.Element {
  const parley = useParley();
  const { id, title } = conversation;
  const opened = parley.opened.value;
  const network = parley.network.value;
  const isForMembers = network?.role === 'member';
  return (
    <LinkSheet
      title={t('link.title', { title })}
      text={isForMembers ? t('link.membersOnly') : t('link.anyone')}
      source={{ chat: id, create: options => parley.links.forGroup(id, options) }}
      days={DAYS}
      settings={<HistoryRow conversation={opened?.id === id ? opened.conversation.value : conversation} />}
      onClose={onClose}
    >
      {isForMembers && <Admins onOpened={onClose} />}
    </LinkSheet>
  );
}

export function NetworkInviteSheet({ network, onClose }: Props & { network: Network }): JSX.Element {
  const { links } = useParley();
  return (
    <LinkSheet
      title={t('link.title', { title: network.name })}
      text={t('link.anyone')}
      source={{
        includes: link => link.leadsTo === 'people' && link.url !== undefined,
        create: options => links.forNetwork({ uses: 25, ...options }),
      }}
      days={DAYS}
      uses={USES}
      onClose={onClose}
    >
      <PosterCard network={network} />
    </LinkSheet>
  );
}

function PosterCard({ network }: { network: Network }): JSX.Element {
  const open = (): void => present(close => <PosterSheet network={network} onClose={close} />);
  return (
    <Card>
      <Row icon="print" label={t('poster')} detail={t('poster.detail')} arrow onClick={open} />
    </Card>
  );
}

/**
 * Shows the user's own invite link. In a private network, admins create one per invitee, and members share the poster.
 */
export function InviteSheet({ onClose }: Props): JSX.Element {
  const parley = useParley();
  const network = parley.network.value;
  const me = parley.me.value!;
  if (!network) {
    return (
      <Sheet title={t('invite')} text={t('invite.text')} onClose={onClose}>
        {opensElsewhere(me.invitation) ? (
          <QrCode text={me.invitation} label={t('invite.qr')} />
        ) : (
          <small class="centered">{t('invite.local')}</small>
        )}
        <ShareButtons text={me.invitation} />
      </Sheet>
    );
  }
  if (network.role !== 'admin') return <PosterSheet network={network} onClose={onClose} />;
  return (
    <LinkSheet
      title={t('invite.friend')}
      text={t('invite.friend.text')}
      source={{
        includes: link => link.leadsTo === 'people' && link.uses === 1 && link.maker?.address === me.address,
        create: () => parley.links.forPerson(),
      }}
      onClose={onClose}
    >
      <PosterCard network={network} />
    </LinkSheet>
  );
}

/** The sheet in which a user outside the private network pastes an invite link. */
export function PasteSheet({ onClose }: Props): JSX.Element {
  return (
    <Sheet title={t('private.title')} text={t('private.text')} onClose={onClose}>
      <PasteField onOpened={onClose} />
    </Sheet>
  );
}
