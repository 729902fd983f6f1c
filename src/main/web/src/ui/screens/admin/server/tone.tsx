import type { JSX } from 'preact';
import { Icon } from '../../../components/icon';

const ICONS = { calm: 'check', quiet: 'info', warn: 'alert', alarm: 'alert' } as const;

/** A severity level, which is also the CSS class for its colour. */
export type Tone = keyof typeof ICONS;

export function ToneIcon({ tone, label }: { tone: Tone; label?: string }): JSX.Element {
  return (
    <span class={`tone-icon ${tone}`}>
      <Icon name={ICONS[tone]} label={label} />
    </span>
  );
}
