import type { ComponentChildren, JSX } from 'preact';
import type { Chat, NewAccount, Person } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { useClickGuard } from '../../shared/click-guard';
import { useParley } from '../../shared/context';
import { describeConfirmation, someNames } from '../../shared/descriptions';
import { nameOf } from '../../shared/person';
import { replace } from '../../shared/route';
import { t } from '../../shared/texts';

/** Says that somebody has a new account, and who vouches for it. Nothing changes before the user agrees. */
export function NewAccountPrompt({ chat, change }: { chat: Chat; change: NewAccount }): JSX.Element {
  const { lostDevice, me, open } = useParley();
  const { before, confirmedBy } = change;
  const now = change.now && (!change.now.outside || change.now.replaced) ? change.now : undefined;
  const isDialog = chat.conversation.value.kind === 'dialog';
  const name = nameOf(before);
  if (!now) return <Prompt text={t('newAccount.unclear', { name })} />;
  const agree = async (): Promise<void> => {
    if (!isDialog) return lostDevice.replaceIn(chat.id, { ...change, now });
    const id = await lostDevice.accept({ ...change, now });
    if (id === chat.id) await open(id);
    else replace({ at: 'chat', chat: id });
  };
  return (
    <Prompt
      text={`${t('they.newAccount', { author: name })} ${describeConfirmation(confirmedBy, me.value?.address)}`}
      actions={[{ label: t(isDialog ? 'newAccount.accept' : 'newAccount.replace'), run: agree }]}
    >
      {now.name && now.name !== before.name && `${t('newAccount.named', { name: nameOf(now) })} `}
      {t(isDialog ? 'newAccount.dialog' : change.becomesAdmin ? 'newAccount.group.admin' : 'newAccount.group', {
        name,
      })}
      {!isDialog && chat.conversation.value.history && ` ${t('newAccount.history')}`}
    </Prompt>
  );
}

/** Tells an admin that the group still lists somebody who is out of the network. */
export function DepartedPrompt({ chat, person }: { chat: Chat; person: Person }): JSX.Element {
  const { groups } = useParley();
  return (
    <Prompt
      text={t('departed', { name: nameOf(person) })}
      actions={[{ label: t('departed.remove'), run: () => groups.remove(chat.id, person.address) }]}
    >
      {t('departed.text')}
    </Prompt>
  );
}

/** Asks an admin about the first of the members who are back despite a removal. */
export function ReturnedPrompt({ chat, people }: { chat: Chat; people: readonly Person[] }): JSX.Element {
  const { groups } = useParley();
  const addresses = people.map(({ address }) => address);
  const actions = [
    { label: t('returned.remove'), run: () => groups.remove(chat.id, addresses[0]!) },
    { label: t('returned.keep'), run: () => groups.keep(chat.id, addresses.slice(0, 1)) },
  ];
  const keepAll = { label: t('returned.keepAll'), run: () => groups.keep(chat.id, addresses) };
  return (
    <Prompt
      text={t('returned', { name: nameOf(people[0]!) })}
      actions={people.length > 1 ? [...actions, keepAll] : actions}
    >
      {t('returned.text')} {people.length > 1 && t('returned.others', { names: someNames(people.slice(1)) })}
    </Prompt>
  );
}

interface Action {
  readonly label: string;
  run(): Promise<void>;
}

interface Props {
  text: string;
  actions?: readonly Action[];
  /** Secondary text for the prompt. */
  children?: ComponentChildren;
}

function Prompt({ text, actions = [], children }: Props): JSX.Element {
  const { busy, problem, run } = useAction();
  const clickable = useClickGuard();
  const agree = (action: Action): void => {
    // Move the focus away from the button, which is about to be removed.
    document.querySelector<HTMLElement>('.log')?.focus();
    void run(action.run);
  };
  return (
    <div class="request-bar stack">
      <div role="status">
        <p>{text}</p>
        {children && <small>{children}</small>}
      </div>
      <ErrorMessage of={problem} />
      {actions.length > 0 && (
        <div class="button-pair">
          {actions.map(action => (
            <Button key={action.label} look="soft" disabled={busy || !clickable} onClick={() => agree(action)}>
              {action.label}
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}
