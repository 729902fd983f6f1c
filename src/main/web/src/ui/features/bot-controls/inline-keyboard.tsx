/** The callback and URL buttons in a bot's bubble. */
import type { JSX, TargetedMouseEvent } from 'preact';
import { useMemo } from 'preact/hooks';
import { type Button, type Keyboard, parseKeyboard } from '../../../engine/features/bot-controls/codecs';
import { Icon } from '../../components/icon';
import { useIsSettled } from '../../shared/click-guard';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { canReact } from '../../widgets/messages/read-only';
import type { BodyProps } from '../feature';
import { type Place, press, waiting } from './presses';
import { isPresent, rowClass } from './state';

export function InlineKeyboard(props: BodyProps): JSX.Element | null {
  const { context, message, isTabbable } = props;
  const encoded = message.content.type === 'text' ? message.content.keyboard : undefined;
  const keyboard = useMemo(() => encoded && parseKeyboard(encoded), [encoded]);
  const isDisabled = !isPresent(context.chat, message.author) || !canReact(context, message);
  // This component runs again for each new message, and a chat may have thousands of buttons.
  return useMemo(
    () => (keyboard?.kind === 'inline' ? <Rows {...props} isDisabled={isDisabled} rows={keyboard.rows} /> : null),
    [context, message, isTabbable, isDisabled],
  );
}

interface KeyboardProps extends BodyProps {
  isDisabled: boolean;
}

function Rows({ rows, ...props }: KeyboardProps & { rows: Keyboard['rows'] }): JSX.Element {
  return (
    <div class="bot-keyboard" role="group" aria-label={t('bot.buttons', { name: nameOf(props.message.author) })}>
      {rows.map(row => (
        <div class={rowClass(row)}>
          {row.map(button => (
            <InlineButton {...props} button={button} />
          ))}
        </div>
      ))}
    </div>
  );
}

function edgeAwayFrom(button: Element): Place['edge'] {
  const log = button.closest('.log')!.getBoundingClientRect();
  return button.getBoundingClientRect().top < log.top + log.height / 3 ? 'bottom' : 'top';
}

function InlineButton({
  context,
  message,
  isTabbable,
  isDisabled,
  button,
}: KeyboardProps & { button: Button }): JSX.Element {
  const { label, data = '', url } = button;
  const tabIndex = isTabbable ? 0 : -1;
  const isClickable = useIsSettled([label, url?.href].join());
  const onClick = (event: TargetedMouseEvent<HTMLElement>): void => {
    if (!isClickable) event.preventDefault();
    else if (!url)
      void press(context, message, data, { chat: context.chat.id, edge: edgeAwayFrom(event.currentTarget) });
  };
  if (url) {
    return (
      <a
        href={url.href}
        title={url.href}
        target="_blank"
        rel="noopener noreferrer"
        tabIndex={tabIndex}
        aria-disabled={!isClickable}
        onClick={onClick}
      >
        <bdi>{label}</bdi>
        <small dir="ltr">
          <Icon name="link" inline /> {url.host}
        </small>
      </a>
    );
  }
  const isWaiting = waiting.value.some(one => one.message === message.id && one.data === data);
  return (
    <button
      type="button"
      tabIndex={tabIndex}
      disabled={isDisabled}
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
