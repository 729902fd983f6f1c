import type { JSX } from 'preact';
import type { Chat, NewAccount } from '../../model';
import { Button } from '../components/button';
import { ErrorMessage, useAction } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { useParley } from '../shared/context';
import { describeConfirmation } from '../shared/descriptions';
import { nameOf } from '../shared/person';
import { replace } from '../shared/route';
import { t } from '../shared/texts';

/** Says that somebody has a new account, and who vouches for it. Nothing changes before the user agrees. */
export function NewAccountPrompt({ chat }: { chat: Chat }): JSX.Element | null {
  const change = chat.conversation.value.newAccount ?? chat.replacements.value[0];
  // Each change gets its own guard against a click that was meant for the one before.
  return change ? <Prompt key={change.before.address + change.now?.address} chat={chat} change={change} /> : null;
}

function Prompt({ chat, change }: { chat: Chat; change: NewAccount }): JSX.Element {
  const { lostDevice, me, open } = useParley();
  const { busy, problem, run } = useAction();
  const clickable = useClickGuard();
  const { before, confirmedBy } = change;
  const now = change.now && (!change.now.outside || change.now.replaced) ? change.now : undefined;
  const isDialog = chat.conversation.value.kind === 'dialog';
  const name = nameOf(before);
  const agree = async (): Promise<void> => {
    // The button is about to disappear.
    document.querySelector<HTMLElement>('.log')?.focus();
    if (!isDialog) return lostDevice.replaceIn(chat.id, { ...change, now: now! });
    const id = await lostDevice.accept({ ...change, now: now! });
    if (id === chat.id) await open(id);
    else replace({ at: 'chat', chat: id });
  };
  return (
    <div class="request-bar stack">
      <div role="status">
        <p>
          {now
            ? `${t('they.newAccount', { author: name })} ${describeConfirmation(confirmedBy, me.value?.address)}`
            : t('newAccount.unclear', { name })}
        </p>
        {now && (
          <small>
            {now.name && now.name !== before.name && `${t('newAccount.named', { name: nameOf(now) })} `}
            {t(isDialog ? 'newAccount.dialog' : 'newAccount.group', { name })}
          </small>
        )}
      </div>
      <ErrorMessage of={problem} />
      {now && (
        <Button look="soft" disabled={busy || !clickable} onClick={() => void run(agree)}>
          {t(isDialog ? 'newAccount.accept' : 'newAccount.replace')}
        </Button>
      )}
    </div>
  );
}
