/** The UI for recreating a group that has no admin left. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, Chat } from '../../model';
import { Button } from '../components/button';
import { Confirm } from '../components/confirm';
import { PersonFlag } from '../components/flag';
import { present } from '../components/modal';
import { Card } from '../components/row';
import { Strip } from '../components/strip';
import { CheckRow } from '../components/switch';
import { useParley } from '../shared/context';
import { describeConfirmation } from '../shared/descriptions';
import { Name, nameOf } from '../shared/person';
import { go, startOver } from '../shared/route';
import { t } from '../shared/texts';

/**
 * The banner in a group without an admin. If several members have recreated it, all are led to the earliest new group.
 */
export function NoAdminStrip({ chat }: { chat: Chat }): JSX.Element {
  const { conversations, archived, requests } = useParley();
  const known = new Set(
    [conversations, archived, requests].flatMap(list => list.value.flatMap(({ id, role }) => (role ? id : []))),
  );
  const [offer] = chat.messages.value.flatMap(({ author, own, content }) =>
    content.type === 'moved' && known.has(content.to) ? { author, own, to: content.to } : [],
  );
  const actions = offer ? (
    <Button look="link" onClick={() => go({ at: 'chat', chat: offer.to })}>
      {t('log.openGroup')}
    </Button>
  ) : (
    <Button look="link" onClick={() => present(close => <CarryOn chat={chat} onClose={close} />)}>
      {t('carryOn')}
    </Button>
  );
  return (
    <Strip icon="group" actions={actions}>
      {t('carryOn.why')} {offer && t(offer.own ? 'you.moved' : 'they.moved', { author: nameOf(offer.author) })}
    </Strip>
  );
}

function CarryOn({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const { groups, me } = useParley();
  const [ticked, setTicked] = useState<readonly Address[]>([]);
  const newAccounts = chat.withoutAdmin.value?.newAccounts ?? [];
  const also = newAccounts.map(({ now }) => now.address).filter(address => ticked.includes(address));
  return (
    <Confirm
      title={t('carryOn.title', { title: chat.conversation.value.title })}
      text={`${t('carryOn.text')} ${t('recreate.events')}`}
      action={t('recreate.action')}
      onConfirm={async () => startOver({ at: 'chat', chat: await groups.recreate(chat.id, [], also) })}
      onClose={onClose}
    >
      {newAccounts.length > 0 && (
        <Card label={t('carryOn.newAccounts')} hint={t('carryOn.newAccounts.hint')}>
          {newAccounts.map(({ now, confirmedBy }) => (
            <CheckRow
              key={now.address}
              picture={<PersonFlag person={now} size={36} />}
              label={<Name person={now} />}
              detail={describeConfirmation(confirmedBy, me.value?.address)}
              checked={also.includes(now.address)}
              onChange={on => setTicked(on ? [...also, now.address] : also.filter(one => one !== now.address))}
            />
          ))}
        </Card>
      )}
    </Confirm>
  );
}
