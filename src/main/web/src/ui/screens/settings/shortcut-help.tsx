import type { JSX } from 'preact';
import { Sheet } from '../../components/sheet';
import { type Key, t } from '../../shared/texts';

const KEYS: readonly (readonly [keys: readonly string[], does: Key])[] = [
  [['Ctrl K'], 'search'],
  [['Esc'], 'close'],
  [['Alt ↑', 'Alt ↓'], 'keys.next'],
  [['Alt Shift ↑', 'Alt Shift ↓'], 'keys.unread'],
  [['↑'], 'keys.editLast'],
  [['Shift ↑'], 'keys.choose'],
  [['R'], 'message.reply'],
  [['E'], 'message.edit'],
  [['C'], 'message.copy'],
  [['I'], 'info'],
  [['Shift F10'], 'keys.menu'],
  [['Ctrl Z'], 'keys.undo'],
  [['Ctrl /'], 'keys.help'],
];

/** The Markdown syntax and the keyboard shortcut of each text format. */
const FORMATS: typeof KEYS = [
  [['*…*', 'Ctrl B'], 'format.bold'],
  [['_…_', 'Ctrl I'], 'format.italic'],
  [['~…~'], 'format.strike'],
  [['`…`', 'Ctrl E'], 'format.code'],
  [['```'], 'format.codeBlock'],
  [['> …'], 'format.quote'],
  [['- …', '1. …'], 'format.list'],
  [['@'], 'format.mention'],
];

export function ShortcutHelp({ onClose }: { onClose: () => void }): JSX.Element {
  return (
    <Sheet title={t('keys')} onClose={onClose}>
      <Shortcuts list={KEYS} />
      <h3 class="shortcuts-heading name">{t('format')}</h3>
      <Shortcuts list={FORMATS} />
    </Sheet>
  );
}

function Shortcuts({ list }: { list: typeof KEYS }): JSX.Element {
  return (
    <dl class="shortcuts">
      {list.map(([keys, does]) => (
        <div key={does}>
          <dt>
            {keys.map(key => (
              <kbd key={key} dir="ltr">
                {key}
              </kbd>
            ))}
          </dt>
          <dd>{t(does)}</dd>
        </div>
      ))}
    </dl>
  );
}
