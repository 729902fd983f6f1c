/** The callback and URL buttons in a bot's bubble. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { type Button, parseKeyboard } from '../../engine/features/bot-controls/codecs';
import type { Message, MessageId } from '../../model';
import type { BodyProps } from '../chat/feature';
import { canReact } from '../chat/read-only';
import { Icon } from '../components/icon';
import { useIsSettled } from '../shared/click-guard';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { press, waiting } from './presses';
import { botsIn, rowClass } from './state';

/** For this long after a press, the next change of its button counts as its result, as that of a counter. */
const OWN_CHANGE_MS = 5_000;
/** Messages that are further below a keyboard are off the screen, and do not move it. */
const MAX_MESSAGES_IN_VIEW = 40;

/** Returns a value that changes when the messages after the given one may have changed their height. */
function layoutAfter(messages: readonly Message[], id: MessageId): string {
  const next = messages.findIndex(one => one.id === id) + 1;
  const later = messages.slice(next, next + MAX_MESSAGES_IN_VIEW);
  return later.map(one => [one.id, one.content.type, one.edited, one.reactions?.length]).join();
}

/** An edit or a later message can move or replace a button under the user's finger. It then ignores taps for a moment. */
export function InlineKeyboard(props: BodyProps): JSX.Element | null {
  const { content, author } = props.message;
  const { text, keyboard: encoded } = content.type === 'text' ? content : {};
  const keyboard = useMemo(() => encoded && parseKeyboard(encoded), [encoded]);
  const below = useComputed(() => layoutAfter(props.context.chat.messages.value, props.message.id)).value;
  const isInPlace = useIsSettled([below, keyboard?.rows.map(row => row.length)].join());
  if (!keyboard || keyboard.kind !== 'inline') return null;
  return (
    <div class="bot-keyboard" role="group" aria-label={t('bot.buttons', { name: nameOf(author) })}>
      {keyboard.rows.map(row => {
        const caption = [text, ...row.map(({ label }) => label)].join();
        return (
          <div class={rowClass(row)}>
            {row.map(button => (
              <InlineButton {...props} button={button} caption={caption} isInPlace={isInPlace} />
            ))}
          </div>
        );
      })}
    </div>
  );
}

interface ButtonProps extends BodyProps {
  button: Button;
  /** What tells the user the subject of a button such as "Confirm": the message's text, and the labels in its row. */
  caption: string;
  isInPlace: boolean;
}

function InlineButton({ context, message, isTabbable, button, caption, isInPlace }: ButtonProps): JSX.Element {
  const { label, data = '', url } = button;
  const tabIndex = isTabbable ? 0 : -1;
  // New data alone is no new meaning, since grammY changes that of a whole menu with any label. Nor is a new caption
  // alone, such as a progress report.
  const meaning = label + useMemo(() => caption, [data]);
  const pressTimes = useRef<number[]>([]);
  // Each press accounts for one change of the meaning.
  const isOwnChange = useMemo(() => {
    pressTimes.current = pressTimes.current.filter(time => performance.now() - time < OWN_CHANGE_MS);
    return pressTimes.current.shift() !== undefined;
  }, [meaning]);
  const isClickable = (useIsSettled(meaning) || isOwnChange) && isInPlace;
  const onClick = (): void => {
    if (!isClickable) return;
    pressTimes.current.push(performance.now());
    void press(context, message, data);
  };
  if (url) {
    return (
      <a href={url.href} title={url.href} target="_blank" rel="noopener noreferrer" tabIndex={tabIndex}>
        <bdi>{label}</bdi>
        <small dir="ltr">
          <Icon name="link" inline /> {url.host}
        </small>
      </a>
    );
  }
  const isWaiting = waiting.value.some(one => one.message === message.id && one.data === data);
  const isBotHere = botsIn(context.chat).some(({ address }) => address === message.author.address);
  return (
    <button
      type="button"
      tabIndex={tabIndex}
      disabled={!isBotHere || !canReact(context, message)}
      // Unlike `disabled`, this keeps the focus.
      aria-disabled={!isClickable}
      aria-label={label ? undefined : t('bot.blank')}
      aria-busy={isWaiting}
      onClick={onClick}
    >
      <bdi>{label}</bdi>
      {isWaiting && <Icon name="clock" inline label={t('bot.waiting')} />}
    </button>
  );
}
