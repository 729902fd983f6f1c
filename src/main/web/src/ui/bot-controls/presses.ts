/** The state of the user's presses: which buttons wait, and what the bot has answered. */
import { signal } from '@preact/signals';
import type { ChatId, Message, MessageId, Person } from '../../model';
import { currentOf } from '../changes/current';
import type { FeatureContext } from '../chat/feature';
import { describeProblem } from '../shared/descriptions';
import { problemOf } from '../shared/errors';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';

const TIMEOUT_MS = 10_000;
const ANSWER_SHOWN_MS = 8_000;

interface Press {
  readonly message: MessageId;
  readonly data: string;
}

export interface Notice {
  readonly chat: ChatId;
  readonly text: string;
  /** Set if the text is a bot's answer, and not this client's report of a failure. */
  readonly bot?: Person;
  /** Whether the answer stays until the user closes it. */
  readonly isAlert?: boolean;
}

export const waiting = signal<readonly Press[]>([]);
export const notice = signal<Notice | undefined>(undefined);

export function dismiss(shown = notice.peek()): void {
  if (notice.peek() === shown) notice.value = undefined;
}

/** An open alert of the same bot stays, with the new answer below it. */
function showAnswer(answer: Notice): void {
  const open = notice.peek();
  const joinsAlert = open?.isAlert && open.chat === answer.chat && open.bot?.address === answer.bot?.address;
  notice.value = joinsAlert ? { ...open, text: `${open.text}\n${answer.text}` } : answer;
  if (!answer.isAlert) setTimeout(() => dismiss(answer), ANSWER_SHOWN_MS);
}

export async function press({ parley, chat }: FeatureContext, message: Message, data: string): Promise<void> {
  const bot = message.author;
  const pending = { message: message.id, data };
  const silence = { chat: chat.id, text: t('bot.noAnswer', { name: nameOf(bot) }) };
  const stopWaiting = (): void => {
    clearTimeout(timer);
    waiting.value = waiting.peek().filter(one => one !== pending);
  };
  const timer = setTimeout(() => {
    stopWaiting();
    // Many bots only edit or delete their message, and never answer.
    const current = currentOf(chat, message);
    if (current && current.edited === message.edited) notice.value = silence;
  }, TIMEOUT_MS);
  const wasOnline = navigator.onLine;
  dismiss();
  waiting.value = [...waiting.peek(), pending];
  try {
    const controls = await parley.features.botControls();
    await controls.press(chat.id, message, data, ({ text, isAlert }) => {
      stopWaiting();
      dismiss(silence);
      if (text) showAnswer({ chat: chat.id, text, bot, isAlert });
    });
  } catch (error) {
    const problem = problemOf(error);
    // Perhaps only the response was lost, and a second tap would then book twice.
    if (wasOnline && ['offline', 'node_unavailable'].includes(problem.code)) return;
    stopWaiting();
    notice.value = { chat: chat.id, text: `${t('bot.notSent')} ${describeProblem(problem)}` };
  }
}
