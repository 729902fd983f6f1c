/** The callback and URL buttons in a bot's bubble. */
import type { JSX, TargetedMouseEvent } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { type Button, type Keyboard, parseKeyboard } from '../../engine/features/bot-controls/codecs';
import type { BodyProps } from '../chat/feature';
import { canReact } from '../chat/read-only';
import { Icon } from '../components/icon';
import { useIsSettled } from '../shared/click-guard';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { type Place, press, reportIgnoredTap, waiting } from './presses';
import { isPresent, rowClass } from './state';
import { useLayoutShifts } from './use-layout-shifts';

/** For this long after a press, the next new number counts as its result, as that of a counter. */
const OWN_CHANGE_MS = 5_000;

export function InlineKeyboard(props: BodyProps): JSX.Element | null {
  const { context, message, isTabbable } = props;
  const { text = '', keyboard: encoded } = message.content.type === 'text' ? message.content : {};
  const keyboard = useMemo(() => encoded && parseKeyboard(encoded), [encoded]);
  const isDisabled = !isPresent(context.chat, message.author) || !canReact(context, message);
  // This component runs again for each new message, and a chat may have thousands of buttons.
  return useMemo(
    () =>
      keyboard?.kind === 'inline' ? <Rows {...props} isDisabled={isDisabled} rows={keyboard.rows} text={text} /> : null,
    [context, message, isTabbable, isDisabled],
  );
}

interface KeyboardProps extends BodyProps {
  isDisabled: boolean;
}

function Rows({ rows, text, ...props }: KeyboardProps & { rows: Keyboard['rows']; text: string }): JSX.Element {
  const group = useRef<HTMLDivElement>(null);
  const shifts = useLayoutShifts(group);
  const all = rows.flat();
  return (
    <div
      ref={group}
      class="bot-keyboard"
      role="group"
      aria-label={t('bot.buttons', { name: nameOf(props.message.author) })}
    >
      {rows.map(row => {
        const caption = [text, ...row.map(({ label }) => label)].join();
        return (
          <div class={rowClass(row)}>
            {row.map(button => (
              <InlineButton {...props} button={button} caption={caption} shifts={shifts[all.indexOf(button)] ?? 0} />
            ))}
          </div>
        );
      })}
    </div>
  );
}

interface Appearance {
  button: Button;
  /** What tells the user the subject of a button such as "Confirm": the message's text, and the labels in its row. */
  caption: string;
  shifts: number;
}

/** A button ignores taps for a moment after it has moved or changed, since they were meant for the button before. */
function useTapGuard({ button: { label, data, url }, caption, shifts }: Appearance) {
  // New data alone is no new subject, since grammY changes that of a whole menu with any label. Nor is a new caption
  // alone, such as a progress report.
  const subject = useMemo(() => caption, [data]);
  const pressTimes = useRef<number[]>([]);
  // Each press accounts for one change.
  const isOwnChange = useMemo(() => {
    pressTimes.current = pressTimes.current.filter(time => performance.now() - time < OWN_CHANGE_MS);
    return pressTimes.current.shift() !== undefined;
  }, [subject]);
  const wording = (label + subject).replace(/\p{N}/gu, '');
  const isUnchanged = useIsSettled([shifts, url, wording].join());
  const hasSameNumbers = useIsSettled(subject);
  return {
    isClickable: isUnchanged && (hasSameNumbers || isOwnChange),
    notePress: (): void => void pressTimes.current.push(performance.now()),
  };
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
  ...appearance
}: KeyboardProps & Appearance): JSX.Element {
  const { label, data = '', url } = appearance.button;
  const tabIndex = isTabbable ? 0 : -1;
  const { isClickable, notePress } = useTapGuard(appearance);
  const onClick = (event: TargetedMouseEvent<HTMLElement>): void => {
    const place = { chat: context.chat.id, edge: edgeAwayFrom(event.currentTarget) };
    if (!isClickable) {
      event.preventDefault();
      reportIgnoredTap(place);
    } else if (!url) {
      notePress();
      void press(context, message, data, place);
    }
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
