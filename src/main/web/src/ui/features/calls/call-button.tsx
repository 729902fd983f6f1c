import type { JSX } from 'preact';
import { Icon, type IconName } from '../../components/icon';

interface Props {
  icon: IconName;
  label: string;
  look?: 'accept' | 'reject';
  /** The state of a toggle button. */
  pressed?: boolean;
  disabled?: boolean;
  onClick: () => void;
}

/** A large icon with its label below it. */
export function CallButton({ icon, label, look, pressed, ...attributes }: Props): JSX.Element {
  return (
    <button type="button" class={`call-button ${look ?? ''}`} aria-pressed={pressed} {...attributes}>
      <Icon name={icon} />
      <span>{label}</span>
    </button>
  );
}
