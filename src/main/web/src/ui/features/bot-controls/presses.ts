/** The state of the user's presses: which buttons wait, and what the bot has answered. */
import { signal } from '@preact/signals';
import type { Chat, ChatId, Message, MessageId, Person, Time } from '../../../model';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { currentOf } from '../../widgets/messages/current';
import type { FeatureContext } from '../feature';

const TIMEOUT_MS = 10_000;
const NOTICE_SHOWN_MS = 8_000;

interface Press {
  readonly message: MessageId;
  readonly data: string;
}

/** Where a notice appears. */
export interface Place {
  readonly chat: ChatId;
  /** The top of the messages, unless the notice could cover the tapped button there. */
  readonly edge: 'top' | 'bottom';
}

export interface Notice extends Place {
  readonly text: string;
  /** Set if the text is a bot's answer, and not this client's report of a failure. */
  readonly bot?: Person;
  /** Whether the answer stays until the user closes it. */
  readonly isAlert?: boolean;
  /** Hides the notice. Reactive. */
  readonly isOutdated?: (chat: Chat) => boolean;
}

export const waiting = signal<readonly Press[]>([]);
export const notice = signal<Notice | undefined>(undefined);

export function dismiss(shown = notice.peek()): void {
  if (notice.peek() === shown) notice.value = undefined;
}

/** Shows an answer, which closes by itself unless it is an alert. An open alert of the same bot stays above it. */
function showAnswer(answer: Notice): void {
  const open = notice.peek();
  const joinsAlert = open?.isAlert && open.chat === answer.chat && open.bot?.address === answer.bot?.address;
  const shown = joinsAlert ? { ...open, text: `${open.text}\n${answer.text}` } : answer;
  notice.value = shown;
  if (!shown.isAlert) setTimeout(() => dismiss(shown), NOTICE_SHOWN_MS);
}

/** Many bots never answer a press. They only edit or delete its message, or write another one. */
function hasReacted(chat: Chat, pressed: Message, since: Time): boolean {
  const current = currentOf(chat, pressed);
  if (!current || current.edited !== pressed.edited) return true;
  return chat.messages.value.some(({ author, time }) => author.address === pressed.author.address && time > since);
}

export async function press(
  { parley, chat }: FeatureContext,
  message: Message,
  data: string,
  place: Place,
): Promise<void> {
  const bot = message.author;
  const pending = { message: message.id, data };
  const since = chat.conversation.peek().last?.time ?? message.time;
  const silence: Notice = {
    ...place,
    text: t('bot.noAnswer', { name: nameOf(bot) }),
    isOutdated: open => hasReacted(open, message, since),
  };
  const stopWaiting = (): void => {
    clearTimeout(timer);
    waiting.value = waiting.peek().filter(one => one !== pending);
  };
  const timer = setTimeout(() => {
    stopWaiting();
    if (!hasReacted(chat, message, since)) notice.value = silence;
  }, TIMEOUT_MS);
  const wasOnline = navigator.onLine;
  dismiss();
  waiting.value = [...waiting.peek(), pending];
  try {
    const controls = await parley.features.botControls();
    await controls.press(chat.id, message, data, ({ text, isAlert }) => {
      stopWaiting();
      dismiss(silence);
      if (text) showAnswer({ ...place, text, bot, isAlert });
    });
  } catch (error) {
    const problem = problemOf(error);
    // Perhaps only the response was lost, and a second tap would then book twice.
    if (wasOnline && ['offline', 'node_unavailable'].includes(problem.code)) return;
    stopWaiting();
    notice.value = { ...place, text: `${t('bot.notSent')} ${describeProblem(problem)}` };
  }
}
