import type { JSX } from 'preact';
import { Sheet } from './components/sheet';
import { type Key, t } from './shared/texts';

const KEYS: readonly (readonly [keys: readonly string[], does: Key])[] = [
  [['/', 'Ctrl K'], 'keys.find'],
  [['N'], 'keys.new'],
  [['Esc'], 'keys.back'],
  [['Alt ↑', 'Alt ↓'], 'keys.next'],
  [['Alt Shift ↑', 'Alt Shift ↓'], 'keys.unread'],
  [['↑'], 'keys.choose'],
  [['R'], 'keys.reply'],
  [['C'], 'keys.copy'],
  [['I'], 'keys.details'],
  [['Shift F10'], 'keys.menu'],
  [['Ctrl Z'], 'keys.undo'],
  [['?'], 'keys.help'],
];

export function ShortcutHelp({ onClose }: { onClose: () => void }): JSX.Element {
  return (
    <Sheet title={t('keys')} onClose={onClose}>
      <dl class="shortcuts">
        {KEYS.map(([keys, does]) => (
          <div key={does}>
            <dt>
              {keys.map(key => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{t(does)}</dd>
          </div>
        ))}
      </dl>
    </Sheet>
  );
}
