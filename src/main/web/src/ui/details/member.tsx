import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, Chat, Member } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { GiveKeys } from './earlier-keys';
import { FlagOf } from '../components/flag';
import { RecreateGroup } from './recreate-group';
import { Name, nameOf, short } from '../shared/person';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { date } from '../shared/time';
import { RevertAdmin } from './revert-admin';

/** A member's row. When expanded, it shows who added the member, and the available actions. */
export function MemberRow({ chat, member }: { chat: Chat; member: Member }): JSX.Element {
  const parley = useParley();
  const [open, setOpen] = useState<'remove' | 'undo' | 'goOn' | 'keys' | null>(null);
  const close = (): void => setOpen(null);
  const { busy, problem, run } = useAction();
  const { person, role, can, addedBy, since } = member;
  const isMe = person.address === parley.me.value?.address;
  const { kind, role: ownRole } = chat.conversation.value;
  const isStuck = !isMe && !can.remove && ownRole === 'admin';
  const next = role === 'admin' ? 'member' : 'admin';
  const write = async (): Promise<void> => go({ at: 'chat', chat: await parley.people.dialog(person.address) });
  return (
    <li>
      <details>
        <summary>
          <FlagOf address={person.address} />
          <span>
            <Name person={person} /> {isMe && <span class="quiet">{t('members.you')}</span>}
          </span>
          {role === 'admin' && <span class="small quiet">{t('admin')}</span>}
        </summary>
        <p class="small quiet">
          {addedBy.address === person.address
            ? t('members.founded', { date: date(since) })
            : t('members.added', { name: nameOf(addedBy), date: date(since) })}
          {' · '}
          {short(person.address)}
        </p>
        <div class="pair">
          {!isMe && (
            <button type="button" onClick={() => void run(write)}>
              {t('write')}
            </button>
          )}
          {!isMe && kind === 'group' && ownRole && (
            <button type="button" onClick={() => setOpen('keys')}>
              {t('keys.let')}
            </button>
          )}
          {can.changeRole && (
            <button
              type="button"
              disabled={busy}
              onClick={() => void run(() => parley.groups.setRole(chat.id, person.address, next))}
            >
              {t(`role.${next}`)}
            </button>
          )}
          {can.undo && (
            <button type="button" onClick={() => setOpen('undo')}>
              {t('undo')}
            </button>
          )}
          {can.remove && (
            <button type="button" class="danger" onClick={() => setOpen('remove')}>
              {t('remove')}
            </button>
          )}
          {isStuck && (
            <button type="button" onClick={() => setOpen('goOn')}>
              {t('goOn')}
            </button>
          )}
        </div>
        <ErrorMessage of={problem} />
      </details>
      {open === 'remove' && <Remove chat={chat} member={member} onClose={close} />}
      {open === 'undo' && <RevertAdmin chat={chat} member={member} onClose={close} />}
      {open === 'keys' && <GiveKeys chat={chat} person={person} onClose={close} />}
      {open === 'goOn' && <RecreateGroup chat={chat} member={member} onClose={close} />}
    </li>
  );
}

/** The members that `by` has added, directly or indirectly. */
function membersAddedBy(members: readonly Member[], by: Address): readonly Member[] {
  const found = new Set<Member>();
  const search = (address: Address): void => {
    for (const member of members) {
      if (member.addedBy.address !== address || member.person.address === by || found.has(member)) continue;
      found.add(member);
      search(member.person.address);
    }
  };
  search(by);
  return [...found];
}

/** Removes a member. The people that this member added stay, unless the user selects them too. */
function Remove({ chat, member, onClose }: { chat: Chat; member: Member; onClose: () => void }): JSX.Element {
  const parley = useParley();
  const { busy, problem, run } = useAction();
  const others = membersAddedBy(chat.members.value, member.person.address).filter(other => other.can.remove);
  const [also, setAlso] = useState<readonly Address[]>([]);
  const name = nameOf(member.person);
  const remove = async (): Promise<void> => {
    const done = await run(async () => {
      for (const address of [...also, member.person.address]) await parley.groups.remove(chat.id, address);
    });
    if (done) onClose();
  };
  return (
    <Sheet title={t('remove.title', { name })} onClose={onClose}>
      <p>{t('remove.text', { name })}</p>
      {others.length > 0 && (
        <fieldset>
          <legend>{t('remove.also', { name })}</legend>
          {others.map(({ person }) => (
            <label key={person.address} class="choice">
              <input
                type="checkbox"
                checked={also.includes(person.address)}
                onChange={event =>
                  setAlso(
                    event.currentTarget.checked
                      ? [...also, person.address]
                      : also.filter(one => one !== person.address),
                  )
                }
              />
              <FlagOf address={person.address} />
              <span>
                <Name person={person} />
              </span>
            </label>
          ))}
        </fieldset>
      )}
      <button type="button" class="danger" disabled={busy} onClick={() => void remove()}>
        {also.length > 0 ? t('remove.all', { count: also.length + 1 }) : t('remove')}
      </button>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
