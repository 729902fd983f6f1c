/** The callback and URL buttons in a bot's bubble. */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { type Button, parseKeyboard } from '../../engine/features/bot-controls/codecs';
import type { BodyProps } from '../chat/feature';
import { canReact } from '../chat/read-only';
import { Icon } from '../components/icon';
import { useIsSettled } from '../shared/click-guard';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { press, waiting } from './presses';
import { botsIn, rowClass } from './state';

/** For this long after a press, a new label counts as its result, as that of a counter. */
const OWN_CHANGE_MS = 2_000;

/** An edit can move or replace a button under the user's finger, so such a button ignores taps for a moment. */
export function InlineKeyboard(props: BodyProps): JSX.Element | null {
  const { content, author } = props.message;
  const keyboard = content.type === 'text' && content.keyboard && parseKeyboard(content.keyboard);
  const isInPlace = useIsSettled(keyboard ? keyboard.rows.map(row => row.length).join() : '');
  if (!keyboard || keyboard.kind !== 'inline') return null;
  return (
    <div class="bot-keyboard" role="group" aria-label={t('bot.buttons', { name: nameOf(author) })}>
      {keyboard.rows.map(row => (
        <div class={rowClass(row)}>
          {row.map(button => (
            <InlineButton {...props} button={button} isInPlace={isInPlace} />
          ))}
        </div>
      ))}
    </div>
  );
}

interface ButtonProps extends BodyProps {
  button: Button;
  isInPlace: boolean;
}

function InlineButton({ context, message, isTabbable, button, isInPlace }: ButtonProps): JSX.Element {
  const { label, data = '', url } = button;
  const tabIndex = isTabbable ? 0 : -1;
  const pressedAt = useRef(-Infinity);
  const isExpected = useIsSettled(label) || performance.now() - pressedAt.current < OWN_CHANGE_MS;
  const isClickable = isInPlace && isExpected;
  const onClick = (): void => {
    if (!isClickable) return;
    pressedAt.current = performance.now();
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
