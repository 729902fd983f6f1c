/** Jumping from a quote to its message, and back. */
import { batch, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Chat, MessageId, Time } from '../../model';
import { Button } from '../components/button';
import { showToast } from '../components/toast';
import { describeProblem } from '../shared/descriptions';
import { problemOf } from '../shared/errors';
import { messageToFocus } from '../shared/focus';
import { t } from '../shared/texts';
import { date } from '../shared/time';

/** The replies that the user has jumped away from, the latest last. */
export const repliesLeft = signal<readonly MessageId[]>([]);

/** Set while a quoted message is being fetched. */
const fetching = signal<{ readonly reached: Time | undefined } | null>(null);
let current: AbortController | undefined;

function cancel(): void {
  current?.abort();
  fetching.value = null;
}

/**
 * Returns whether the message is shown.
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
    batch(() => {
      if (reply) repliesLeft.value = [...repliesLeft.peek().filter(id => id !== reply), reply];
      messageToFocus.value = quoted;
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

/** A reply that the user can see, or has scrolled past, needs no way back. */
export function forgetReachedReply(scroller: HTMLElement): void {
  const reply = repliesLeft.peek().at(-1);
  const row = reply && !messageToFocus.peek() && document.getElementById(reply);
  if (row && row.getBoundingClientRect().top < scroller.getBoundingClientRect().bottom) {
    repliesLeft.value = repliesLeft.peek().slice(0, -1);
  }
}

/** Says how far the search for a quoted message has come. The search and the ways back end with their chat. */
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
    // The button is about to disappear.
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
