/** The callback and URL buttons in a bot's bubble. */
import type { JSX } from 'preact';
import { type Button, parseKeyboard } from '../../engine/features/bot-controls/codecs';
import type { BodyProps } from '../chat/feature';
import { canReact } from '../chat/read-only';
import { Icon } from '../components/icon';
import { useIsSettled } from '../shared/click-guard';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { press, waiting } from './presses';
import { botsIn, rowClass } from './state';

export function InlineKeyboard(props: BodyProps): JSX.Element | null {
  const { content, author } = props.message;
  const keyboard = content.type === 'text' && content.keyboard && parseKeyboard(content.keyboard);
  if (!keyboard || keyboard.kind !== 'inline') return null;
  return (
    <div class="bot-keyboard" role="group" aria-label={t('bot.buttons', { name: nameOf(author) })}>
      {keyboard.rows.map(row => (
        <div class={rowClass(row)}>
          {row.map(button => (
            <InlineButton {...props} button={button} />
          ))}
        </div>
      ))}
    </div>
  );
}

function InlineButton({ context, message, isTabbable, button }: BodyProps & { button: Button }): JSX.Element {
  const { label, data = '', url } = button;
  const tabIndex = isTabbable ? 0 : -1;
  // Another member's press can make the bot replace a button under the user's finger.
  const isSettled = useIsSettled(label);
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
      aria-disabled={!isSettled}
      aria-label={label ? undefined : t('bot.blank')}
      aria-busy={isWaiting}
      onClick={() => isSettled && void press(context, message, data)}
    >
      <bdi>{label}</bdi>
      {isWaiting && <Icon name="clock" inline label={t('bot.waiting')} />}
    </button>
  );
}
