/** What bots add to a chat: the answer to a press, the reply keyboard, and the button that starts a dialog. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { BotControls } from '../../../engine/features/bot-controls/api';
import { type Keyboard, parseKeyboard } from '../../../engine/features/bot-controls/codecs';
import type { Chat, Message, MessageId, Person } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button, IconButton } from '../../components/button';
import { useIsSettled } from '../../shared/click-guard';
import { useParley } from '../../shared/context';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { currentOf } from '../../widgets/messages/current';
import { canReact, canReply, whyReadOnly } from '../../widgets/messages/read-only';
import { Name } from '../../widgets/people/person';
import { completeCommand } from './commands';
import { dismiss, type Notice, notice } from './presses';
import { botsIn, commandCompleter, isPresent, rowClass } from './state';

interface Props {
  chat: Chat;
  onSend: () => void;
}

export function BotBar({ chat, onSend }: Props): JSX.Element {
  const parley = useParley();
  const controls = useLoad(() => parley.features.botControls(), []).value;
  useEffect(() => {
    commandCompleter.value = controls && (typed => completeCommand(controls, chat, typed));
    return () => void (commandCompleter.value = undefined);
  }, [controls, chat]);
  const ids = controls?.replyKeyboardsIn(
    chat.id,
    botsIn(chat).map(({ address }) => address),
  );
  return (
    <>
      {controls && ids && <LatestKeyboard chat={chat} controls={controls} ids={ids} onSend={onSend} />}
      <StartButton chat={chat} onSend={onSend} />
    </>
  );
}

export function PressNotice({ chat }: { chat: Chat }): JSX.Element {
  const isCurrent = ({ chat: id, bot, isOutdated }: Notice): boolean =>
    id === chat.id && (!bot || isPresent(chat, bot)) && !isOutdated?.(chat);
  const shown = notice.value && isCurrent(notice.value) ? notice.value : undefined;
  return (
    <div role="status">
      {shown && (
        <div class="bot-panel bot-notice" data-edge={shown.edge}>
          {shown.bot ? (
            <p class="bot-heading">
              <Name person={shown.bot} /> <span class="quiet">{t('bot.onlyYou')}</span>
            </p>
          ) : (
            <p class="bot-heading warn">{shown.text}</p>
          )}
          <IconButton icon="close" label={t('close')} onClick={() => dismiss()} />
          {shown.bot && (
            <p class="bot-answer" dir="auto" tabIndex={0}>
              {shown.text}
            </p>
          )}
        </div>
      )}
    </div>
  );
}

/** Bots that were written for Telegram expect `/start` in a new dialog, also after a replacement of either account. */
function StartButton({ chat, onSend }: Props): JSX.Element | null {
  const parley = useParley();
  const { problem, run } = useAction();
  const latest = chat.messages.value.findLast(({ content }) => ['text', 'new_account'].includes(content.type));
  const isNew = chat.earlier.value !== 'loading' && !chat.later.value && latest?.content.type !== 'text';
  if (!chat.conversation.value.peer || !isNew || !canReply({ parley, chat })) return null;
  const start = async (): Promise<void> => {
    if (await run(() => chat.send({ text: '/start' }))) onSend();
  };
  return (
    <div class="request-bar stack">
      <ErrorMessage of={problem} />
      <Button look="soft" onClick={() => void start()}>
        {t('bot.start')}
      </Button>
    </div>
  );
}

/** Shows the newest reply keyboard that its own bot has not removed. */
function LatestKeyboard({ controls, ids, ...props }: Props & { controls: BotControls; ids: readonly MessageId[] }) {
  const { chat } = props;
  const parley = useParley();
  const loaded = useLoad(() => Promise.all(ids.map(id => controls.load(chat.id, id))), [ids.join()]).value ?? [];
  if (whyReadOnly(chat.conversation.value)) return null;
  for (const stored of [...loaded].reverse()) {
    const message = stored && currentOf(chat, stored);
    const encoded = message?.content.type === 'text' ? message.content.keyboard : undefined;
    const keyboard = encoded && parseKeyboard(encoded);
    const bot = botsIn(chat).find(({ address }) => address === message?.author.address);
    if (message && bot && keyboard?.rows.length && keyboard.kind !== 'inline' && canReact({ parley, chat }, message))
      return (
        <ReplyKeyboard key={message.id + encoded?.rows} {...props} message={message} bot={bot} keyboard={keyboard} />
      );
  }
  return null;
}

interface KeyboardProps extends Props {
  message: Message;
  bot: Person;
  keyboard: Keyboard;
}

/** Each button sends exactly its label. */
function ReplyKeyboard({ chat, onSend, message, bot, keyboard }: KeyboardProps): JSX.Element {
  const isOneTime = keyboard.kind === 'one-time';
  const isUsed =
    isOneTime &&
    chat.messages.value.some(({ own, time, content }) => own && time > message.time && content.type === 'text');
  const [chosen, setChosen] = useState<boolean>();
  const isOpen = chosen ?? !isUsed;
  const { problem, run } = useAction();
  const send = async (text: string): Promise<void> => {
    if (!(await run(() => chat.send({ text })))) return;
    if (isOneTime) setChosen(false);
    onSend();
  };
  return (
    <div class="bot-panel" role="group" aria-label={t('bot.replies', { name: nameOf(bot) })}>
      <p class="bot-heading">
        <Name person={bot} /> <span class="quiet">{t('bot.suggests')}</span>
      </p>
      <IconButton
        icon={isOpen ? 'down' : 'keyboard'}
        label={t('bot.replies', { name: nameOf(bot) })}
        aria-expanded={isOpen}
        onClick={() => setChosen(!isOpen)}
      />
      {isOpen && (
        <div class="bot-keyboard">
          {keyboard.rows.map(row => (
            <div class={rowClass(row)}>
              {row.map(({ label }) => label && <ReplyButton label={label} onClick={() => void send(label)} />)}
            </div>
          ))}
        </div>
      )}
      {problem && <ErrorMessage of={problem} />}
    </div>
  );
}

function ReplyButton({ label, onClick }: { label: string; onClick: () => void }): JSX.Element {
  const isClickable = useIsSettled(label);
  return (
    <button type="button" disabled={!isClickable} onClick={onClick}>
      <bdi>{label}</bdi>
    </button>
  );
}
