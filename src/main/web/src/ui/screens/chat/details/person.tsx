import type { JSX } from 'preact';
import type { Chat, Person } from '../../../../model';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Rename } from '../../../components/confirm';
import { Digits } from '../../../components/digits';
import { Icon } from '../../../components/icon';
import { present } from '../../../components/modal';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { useParley } from '../../../shared/context';
import { offers } from '../../../shared/offers';
import { nameOf } from '../../../shared/person';
import { go } from '../../../shared/route';
import { isSingleChat } from '../../../shared/single-chat';
import { t } from '../../../shared/texts';
import { date } from '../../../shared/time';
import { ChatFlag, TitleOf } from '../../../widgets/people/person';
import { TimerRow } from '../timer';

export function AboutPerson({ chat, person }: { chat: Chat; person: Person }): JSX.Element {
  const groups = useParley().people.commonGroups(person.address);
  if (person.isMe) {
    return (
      <Card>
        <TimerRow chat={chat} />
      </Card>
    );
  }
  return (
    <>
      <Card>
        <Row
          icon="edit"
          label={t('nickname')}
          detail={person.profileName && t('nickname.profile', { name: person.profileName })}
          arrow
          onClick={() => present(close => <Nickname person={person} onClose={close} />)}
        />
        {offers('secrecy') && (
          <Row
            icon="shield"
            label={t('safety.title')}
            detail={
              person.verified ? (
                <span class="calm">{t('safety.verified', { date: date(person.verified) })}</span>
              ) : (
                t('safety.unverified')
              )
            }
            arrow
            onClick={() => present(close => <SafetyNumber chat={chat} onClose={close} />)}
          />
        )}
        <TimerRow chat={chat} />
      </Card>
      {groups.length > 0 && !isSingleChat && (
        <Card>
          <div class="row details-heading">
            <h2>{t('details.commonGroups', { count: groups.length })}</h2>
          </div>
          {groups.map(group => (
            <Row
              key={group.id}
              picture={<ChatFlag chat={group} size={36} />}
              label={<TitleOf chat={group} />}
              onClick={() => go({ at: 'chat', chat: group.id })}
            />
          ))}
        </Card>
      )}
    </>
  );
}

function Nickname({ person, onClose }: { person: Person; onClose: () => void }): JSX.Element {
  const { people } = useParley();
  return (
    <Rename
      title={t('nickname')}
      text={t('nickname.text')}
      label={t('nickname')}
      name={person.profileName === undefined ? '' : person.name}
      optional
      onRename={name => people.setNickname(person.address, name)}
      onClose={onClose}
    />
  );
}

/** Lets the user verify a person by the safety number. Identicons are only a hint. */
function SafetyNumber({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const { people } = useParley();
  const person = chat.conversation.value.peer!;
  const { address, verified } = person;
  const { problem, run } = useAction();
  return (
    <Sheet title={t('safety.title')} text={t('safety.text', { name: nameOf(person) })} onClose={onClose}>
      <Digits of={people.safetyNumber(address)} />
      <p class={verified ? 'centered calm' : 'centered quiet'} role="status">
        {verified && <Icon name="shield" inline />}{' '}
        {verified ? t('safety.verified', { date: date(verified) }) : t('safety.unverified')}
      </p>
      <ErrorMessage of={problem} />
      <Button look={verified ? 'soft' : 'main'} onClick={() => void run(() => people.setVerified(address, !verified))}>
        {t(verified ? 'safety.clear' : 'safety.mark')}
      </Button>
    </Sheet>
  );
}
