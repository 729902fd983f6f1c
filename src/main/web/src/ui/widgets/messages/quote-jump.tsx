/** Jumping from a quote to its message, and back. */
import { batch, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Chat, MessageId, Time } from '../../../model';
import { Button } from '../../components/button';
import { showToast } from '../../components/toast';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { messageToFocus } from '../../shared/focus';
import { t } from '../../shared/texts';
import { date } from '../../shared/time';

/** The stack of replies from which the user has jumped to a quote. */
export const repliesLeft = signal<readonly MessageId[]>([]);

/** Set while a quoted message is being fetched. */
const fetching = signal<{ readonly reached: Time | undefined } | null>(null);
let current: AbortController | undefined;

function cancel(): void {
  current?.abort();
  fetching.value = null;
}

/**
 * Jumps to a quoted message, and returns whether it is shown.
 * @param reply the message to which a button then leads back
 */
export async function jumpToQuoted(chat: Chat, reply: MessageId | undefined, quoted: MessageId): Promise<boolean> {
  cancel();
  const { signal } = (current = new AbortController());
  try {
    const outcome = await chat.showQuoted(quoted, signal, reached => (fetching.value = { reached }));
    if (signal.aborted) return false;
    if (outcome !== 'shown') {
      showToast(t(`quote.${outcome}`));
      return false;
    }
    // A link names a message by its record, and the row of the user's own message may have another id.
    const own = chat.messages.peek().find(one => one.own && chat.recordIdOf(one.id) === quoted);
    batch(() => {
      if (reply) repliesLeft.value = [...repliesLeft.peek().filter(id => id !== reply), reply];
      messageToFocus.value = own?.id ?? quoted;
    });
    return true;
  } catch (error) {
    const problem = problemOf(error);
    if (!signal.aborted) showToast(problem.code === 'offline' ? t('quote.offline') : describeProblem(problem));
    return false;
  } finally {
    if (!signal.aborted) fetching.value = null;
  }
}

export async function returnToReply(chat: Chat): Promise<void> {
  const reply = repliesLeft.peek().at(-1)!;
  repliesLeft.value = repliesLeft.peek().slice(0, -1);
  await chat.show(reply);
  messageToFocus.value = reply;
}

/** Pops a reply from the jump stack once it is visible or was scrolled past. */
export function forgetReachedReply(scroller: HTMLElement): void {
  const reply = repliesLeft.peek().at(-1);
  const row = reply && !messageToFocus.peek() && document.getElementById(reply);
  if (row && row.getBoundingClientRect().top < scroller.getBoundingClientRect().bottom) {
    repliesLeft.value = repliesLeft.peek().slice(0, -1);
  }
}

/** Shows the progress of fetching a quoted message. Unmounting cancels the fetch, and clears the jump stack. */
export function QuoteProgress(): JSX.Element {
  useEffect(
    () => () => {
      cancel();
      repliesLeft.value = [];
    },
    [],
  );
  const state = fetching.value;
  const stop = ({ currentTarget }: { currentTarget: Element }): void => {
    // Move the focus away from the button, which is about to be removed.
    currentTarget.closest('.log-frame')!.querySelector<HTMLElement>('.log')!.focus();
    cancel();
  };
  return (
    <div class="quote-progress" aria-live="polite">
      {state && (
        <p>
          <span>
            {t('quote.looking')} {state.reached && <small>{date(state.reached)}</small>}
          </span>
          <Button look="link" onClick={stop}>
            {t('cancel')}
          </Button>
        </p>
      )}
    </div>
  );
}
