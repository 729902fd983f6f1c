/** Starting a group again, and following somebody who has done so. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, Chat, Person, Replacement, Restart, Role } from '../../../model';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { PersonFlag } from '../../components/flag';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Strip } from '../../components/strip';
import { CheckRow, RadioRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { describeConfirmation, someNames } from '../../shared/descriptions';
import { nameOf } from '../../shared/person';
import { startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { Name } from '../../widgets/people/person';

/** What a new account becomes in the new group. */
type Decision = Role | 'none';

const DECISIONS = ['admin', 'member', 'none'] as const;

/** The banner in a group that has been started again, or has no admin left. */
export function RestartStrip({ chat }: { chat: Chat }): JSX.Element | null {
  const { restart, superseded } = chat.conversation.value;
  if (superseded) return null;
  const ask = (): void => present(close => <FollowOrRestart chat={chat} onClose={close} />);
  const action = (
    <Button look="link" onClick={ask}>
      {t(restart ? 'restart.follow' : 'restart')}
    </Button>
  );
  return (
    <Strip icon="group" actions={action}>
      {restart ? describeRestart(restart) : `${t('restart.noAdmin')} ${describeAwaited(chat)}`}
    </Strip>
  );
}

const describeRestart = ({ by }: Restart): string =>
  by.isMe ? t('restart.byYou') : t('restart.by', { name: nameOf(by) });

function describeAwaited(chat: Chat): string {
  const awaited = chat.withoutAdmin.value?.awaited ?? [];
  return awaited.length > 0 ? t('restart.awaited', { names: someNames(awaited) }) : '';
}

function Follow({ chat, restart, onClose }: { chat: Chat; restart: Restart; onClose: () => void }): JSX.Element {
  const { chats } = useParley();
  const follow = async (): Promise<void> => {
    chats.follow(chat.id, restart.to);
    startOver({ at: 'chat', chat: restart.to });
  };
  const creator = restart.by.isMe ? '' : t('restart.follow.creator', { name: nameOf(restart.by) });
  return (
    <Confirm
      title={t('restart.follow')}
      text={`${creator} ${t('restart.follow.text')}`}
      action={t('restart.follow.action')}
      onConfirm={follow}
      onClose={onClose}
    />
  );
}

/** Several members may ask at the same time, and a second new group would split them. */
function FollowOrRestart({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const { restart } = chat.conversation.value;
  // The sheet stays while it makes the user's own restart.
  const [offered] = useState(restart);
  return restart && (offered || !restart.by.isMe) ? (
    <Follow chat={chat} restart={restart} onClose={onClose} />
  ) : (
    <RestartSheet chat={chat} onClose={onClose} />
  );
}

interface Props {
  chat: Chat;
  /** A more senior admin to leave out, whom the user cannot remove. */
  without?: Person;
  onClose: () => void;
}

export function RestartSheet({ chat, without, onClose }: Props): JSX.Element {
  const { groups, me } = useParley();
  const [decisions, setDecisions] = useState<ReadonlyMap<Address, Decision>>(new Map());
  const newAccounts = (chat.withoutAdmin.value?.newAccounts ?? chat.replacements.value).filter(
    ({ before }) => before.address !== without?.address,
  );
  const admins = newAccounts.filter(({ becomesAdmin }) => becomesAdmin);
  const members = newAccounts.filter(({ becomesAdmin }) => !becomesAdmin);
  const decisionOn = ({ now }: Replacement): Decision | undefined => decisions.get(now.address);
  const decide = ({ now }: Replacement, decision: Decision): void =>
    setDecisions(new Map(decisions).set(now.address, decision));
  const confirmationOf = ({ before, now, confirmedBy }: Replacement): string =>
    [
      t('they.newAccount', { author: nameOf(before) }),
      describeConfirmation(confirmedBy, me.value?.address),
      now.name && now.name !== before.name ? t('newAccount.named', { name: nameOf(now) }) : '',
    ].join(' ');
  const restart = async (): Promise<void> => {
    const also = newAccounts.flatMap(one => {
      const role = decisionOn(one) ?? 'none';
      return role === 'none' ? [] : [[one.now.address, role] as const];
    });
    const next = await groups.recreate(chat.id, without ? [without.address] : [], new Map(also));
    startOver({ at: 'chat', chat: next });
  };
  const awaited = describeAwaited(chat);
  const isLostPhone = chat.housekeeping.value.departedSenior?.current === me.value?.address;
  const reason = without ? t('restart.without', { name: nameOf(without) }) : isLostPhone && t('housekeeping.lostPhone');
  return (
    <Confirm
      title={t('restart.title', { title: chat.conversation.value.title })}
      text={`${reason || ''} ${t('restart.text')}`}
      action={t('restart.action')}
      disabled={!admins.every(decisionOn)}
      onConfirm={restart}
      onClose={onClose}
    >
      {awaited && <Strip>{awaited}</Strip>}
      {admins.map(one => {
        const question = t('restart.admin', { name: nameOf(one.before) });
        return (
          <div key={one.now.address} role="radiogroup" aria-label={question}>
            <Card>
              <Row label={<b>{question}</b>} detail={confirmationOf(one)} />
              {DECISIONS.map(decision => (
                <RadioRow
                  key={decision}
                  group={one.now.address}
                  label={t(`restart.as.${decision}`)}
                  checked={decisionOn(one) === decision}
                  onChange={() => decide(one, decision)}
                />
              ))}
            </Card>
          </div>
        );
      })}
      {members.length > 0 && (
        <Card label={t('restart.newAccounts')} hint={t('restart.newAccounts.hint')}>
          {members.map(one => (
            <CheckRow
              key={one.now.address}
              picture={<PersonFlag person={one.now} size={36} />}
              label={<Name person={one.now} />}
              detail={describeConfirmation(one.confirmedBy, me.value?.address)}
              checked={decisionOn(one) === 'member'}
              onChange={isOn => decide(one, isOn ? 'member' : 'none')}
            />
          ))}
        </Card>
      )}
      <p class="quiet centered">{t('restart.creator')}</p>
    </Confirm>
  );
}
