import type { ComponentChildren, JSX, TargetedEvent, TargetedKeyboardEvent } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { t } from '../../shared/texts';
import { type Emoji, withTone } from './emoji-list';

export interface Section {
  readonly title: string;
  /** The icon on the section's category button. Search results have none. */
  readonly sign?: ComponentChildren;
  readonly entries: readonly Emoji[];
}

interface Props {
  sections: readonly Section[];
  columns: number;
  tone: number;
  onPick: (entry: Emoji, emoji: string) => void;
  /** The up arrow was pressed in the first row. */
  onLeave: () => void;
}

/** The emoji in one scrolling list, above a button for each category. The list is one stop for the Tab key. */
export function EmojiGrid({ sections, columns, tone, onPick, onLeave }: Props): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const [current, setCurrent] = useState(0);
  const sectionElements = () => [...list.current!.children] as HTMLElement[];

  const pick = ({ target }: Event): void => {
    const button = (target as Element).closest('button');
    if (!button) return;
    const section = sections[sectionElements().indexOf(button.closest('[role=group]')!)]!;
    const entry = section.entries[[...button.parentElement!.children].indexOf(button)]!;
    onPick(entry, withTone(entry, tone));
  };
  const press = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    const grids = [...event.currentTarget.querySelectorAll('.emoji-grid')];
    const next = neighbour(grids, event.target as Element, event.key, columns);
    if (next) (next as HTMLElement).focus();
    else if (event.key === 'ArrowUp') onLeave();
    else return;
    event.preventDefault();
  };
  const makeTabStop = (button: HTMLElement): void => {
    list.current!.querySelector('[tabindex="0"]')?.setAttribute('tabindex', '-1');
    button.tabIndex = 0;
  };
  const follow = ({ currentTarget }: TargetedEvent<HTMLElement>): void =>
    setCurrent(sectionElements().findLastIndex(({ offsetTop }) => offsetTop <= currentTarget.scrollTop + 1));
  const jump = (index: number, { detail }: MouseEvent): void => {
    const section = sectionElements()[index]!;
    const first = section.querySelector('button')!;
    list.current!.scrollTop = section.offsetTop;
    makeTabStop(first);
    // Clicks from keyboards and screen readers have a `detail` of 0.
    if (detail === 0) first.focus({ preventScroll: true });
  };

  return (
    <>
      <div
        ref={list}
        class="emoji-list"
        style={{ '--columns': columns }}
        onClick={pick}
        onKeyDown={press}
        onFocusIn={({ target }) => target instanceof HTMLButtonElement && makeTabStop(target)}
        onScroll={follow}
      >
        {sections.map((section, index) => (
          <SectionOf section={section} columns={columns} tone={tone} isFirst={index === 0} />
        ))}
      </div>
      {sections[0]!.sign && (
        <div class="emoji-categories" role="group" aria-label={t('emoji.categories')}>
          {sections.map(({ title, sign }, index) => (
            <button
              type="button"
              aria-label={title}
              title={title}
              aria-current={index === current || undefined}
              onClick={event => jump(index, event)}
            >
              {sign}
            </button>
          ))}
        </div>
      )}
    </>
  );
}

interface SectionProps extends Pick<Props, 'columns' | 'tone'> {
  section: Section;
  isFirst: boolean;
}

/** One category of the emoji grid. It is stateless, and re-renders only when its props change. */
function SectionOf({ section: { title, entries }, columns, tone, isFirst }: SectionProps): JSX.Element {
  return (
    <div role="group" aria-label={title}>
      <small aria-hidden="true">{title}</small>
      <div class="emoji-grid" style={{ '--rows': Math.ceil(entries.length / columns) }}>
        {entries.map((entry, index) => (
          <button
            type="button"
            tabIndex={isFirst && index === 0 ? 0 : -1}
            aria-label={entry.names[0]}
            title={entry.names[0]}
          >
            {withTone(entry, tone)}
          </button>
        ))}
      </div>
    </div>
  );
}

/** Returns the button to focus after a navigation key. Up and down keep the column, even across sections. */
function neighbour(grids: Element[], button: Element, key: string, columns: number): Element | undefined {
  const rows = grids.flatMap(grid => {
    const buttons = [...grid.children];
    return Array.from({ length: Math.ceil(buttons.length / columns) }, (_, row) =>
      buttons.slice(row * columns, (row + 1) * columns),
    );
  });
  const row = rows.findIndex(buttons => buttons.includes(button));
  if (key === 'ArrowUp' || key === 'ArrowDown') {
    const next = rows[row + (key === 'ArrowUp' ? -1 : 1)];
    return next?.[rows[row]!.indexOf(button)] ?? next?.at(-1);
  }
  const all = rows.flat();
  const at = all.indexOf(button);
  const right = document.dir === 'rtl' ? -1 : 1;
  return all[{ ArrowRight: at + right, ArrowLeft: at - right, Home: 0, End: all.length - 1 }[key] ?? -1];
}
