import type { JSX } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { Button } from '../../components/button';
import { SearchField } from '../../components/field';
import { Icon } from '../../components/icon';
import { type Anchor, hasPopups, Popup } from '../../components/menu';
import { Sheet } from '../../components/sheet';
import { useParley } from '../../shared/context';
import { language, t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { hasMouse } from '../../shared/viewport';
import { type Emoji, loadEmoji, searchEmoji } from './emoji-list';
import { EmojiGrid, type Section } from './grid';

/** Unicode's groups, each with the emoji on its button. */
const CATEGORIES = [
  [0, 'smileys', '😀'],
  [1, 'people', '👋'],
  [3, 'nature', '🐻'],
  [4, 'food', '🍎'],
  [5, 'travel', '🚗'],
  [6, 'activities', '⚽'],
  [7, 'objects', '💡'],
  [8, 'symbols', '🔣'],
  [9, 'flags', '🚩'],
] as const;

const TONES = [
  ['none', '✋'],
  ['light', '✋🏻'],
  ['mediumLight', '✋🏼'],
  ['medium', '✋🏽'],
  ['mediumDark', '✋🏾'],
  ['dark', '✋🏿'],
] as const;

const RECENT_ROWS = 2;

interface Props {
  anchor: Anchor;
  onPick: (emoji: string) => void;
  onClose: () => void;
}

export function EmojiPicker({ anchor, onPick, onClose }: Props): JSX.Element {
  const isPopup = useMemo(hasPopups, []);
  const picker = <Picker columns={isPopup ? 8 : 7} onPick={onPick} onClose={onClose} />;
  return isPopup ? (
    <Popup label={t('emoji')} anchor={anchor} onClose={onClose}>
      {picker}
    </Popup>
  ) : (
    <Sheet title={t('emoji')} hideTitle onClose={onClose}>
      {picker}
    </Sheet>
  );
}

function sectionsOf(all: readonly Emoji[], recent: readonly string[]): Section[] {
  return [
    {
      title: t('emoji.recent'),
      sign: <Icon name="clock" />,
      entries: recent.flatMap(emoji => all.find(entry => entry.emoji === emoji) ?? []),
    },
    ...CATEGORIES.map(([group, name, sign]) => ({
      title: t(`emoji.${name}`),
      sign,
      entries: all.filter(entry => entry.group === group),
    })),
  ].filter(({ entries }) => entries.length > 0);
}

function Picker({ columns, onPick, onClose }: Omit<Props, 'anchor'> & { columns: number }): JSX.Element {
  const parley = useParley();
  const { recentEmoji, skinTone } = parley.settings.value;
  const { value: all, problem, reload } = useLoad(() => loadEmoji(language.value), [language.value]);
  const picker = useRef<HTMLDivElement>(null);
  const [text, setText] = useState('');
  const [showsTones, setShowsTones] = useState(false);
  const isSearching = text.trim() !== '';
  const sections = useMemo(() => {
    if (!all) return [];
    if (!isSearching) return sectionsOf(all, recentEmoji.slice(0, RECENT_ROWS * columns));
    const entries = searchEmoji(all, text);
    return entries.length > 0 ? [{ title: t('emoji.results'), entries }] : [];
  }, [all, text]);

  const pick = (entry: Emoji, emoji: string): void => {
    // Close the dialog first, since nothing outside an open modal can take the focus.
    picker.current!.closest('dialog')!.close();
    onClose();
    const others = recentEmoji.filter(other => other !== entry.emoji);
    parley.change({ recentEmoji: [entry.emoji, ...others].slice(0, RECENT_ROWS * columns) });
    onPick(emoji);
  };
  const pressInSearch = (event: KeyboardEvent): void => {
    const first = picker.current!.querySelector<HTMLElement>('.emoji-grid button');
    if (event.key === 'ArrowDown') first?.focus();
    else if (event.key === 'Enter' && isSearching && !event.isComposing) first?.click();
    else return;
    event.preventDefault();
  };
  const chooseTone = (tone: number): void => {
    picker.current!.querySelector<HTMLElement>('.tone-button')!.focus();
    parley.change({ skinTone: tone });
    setShowsTones(false);
  };

  return (
    <div ref={picker} class="emoji-picker">
      <div class="emoji-search">
        <SearchField
          label={t('emoji.search')}
          autofocus={hasMouse}
          value={text}
          onInput={setText}
          onKeyDown={pressInSearch}
        />
        <button
          type="button"
          class="icon-button tone-button"
          aria-label={t('emoji.tone')}
          title={t('emoji.tone')}
          aria-expanded={showsTones}
          onClick={() => setShowsTones(!showsTones)}
        >
          {TONES[skinTone]?.[1]}
        </button>
      </div>
      {showsTones && (
        <div class="quick-choices" role="group" aria-label={t('emoji.tone')}>
          {TONES.map(([name, hand], tone) => (
            <button
              type="button"
              aria-label={t(`emoji.tone.${name}`)}
              aria-pressed={tone === skinTone}
              onClick={() => chooseTone(tone)}
            >
              {hand}
            </button>
          ))}
        </div>
      )}
      <p class="no-match quiet centered" role="status">
        {problem ? t('emoji.failed') : all && isSearching && sections.length === 0 && t('emoji.nothing')}
      </p>
      {problem && <Button onClick={reload}>{t('retry')}</Button>}
      {sections.length > 0 && (
        <EmojiGrid
          key={text}
          sections={sections}
          columns={columns}
          tone={skinTone}
          onPick={pick}
          onLeave={() => picker.current!.querySelector('input')!.focus()}
        />
      )}
    </div>
  );
}
