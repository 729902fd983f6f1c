import type { ButtonHTMLAttributes, ComponentChildren, JSX } from 'preact';
import { Icon, type IconName } from './icon';

type Attributes = Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'class' | 'icon' | 'label' | 'role'>;

interface Props extends Attributes {
  /**
   * A screen has at most one filled button: `main`, or `danger` if it destroys something. `destructive` is a plain red
   * one. `link` is part of a text.
   */
  look?: 'main' | 'danger' | 'soft' | 'plain' | 'destructive' | 'link';
  icon?: IconName;
  /** Whether the button is only as wide as its label. */
  compact?: boolean;
  children: ComponentChildren;
}

export function Button({ look = 'plain', icon, compact, children, ...attributes }: Props): JSX.Element {
  return (
    <button
      type="button"
      class={look === 'link' ? 'link' : `button ${look}${compact ? ' compact' : ''}`}
      {...attributes}
    >
      {icon && <Icon name={icon} />}
      {children}
    </button>
  );
}

interface IconProps extends Attributes {
  icon: IconName;
  label: string;
  look?: 'main' | 'soft';
}

/** A button without a visible label. */
export function IconButton({ icon, label, look, ...attributes }: IconProps): JSX.Element {
  return (
    <button type="button" class={`icon-button ${look ?? ''}`} aria-label={label} title={label} {...attributes}>
      <Icon name={icon} />
    </button>
  );
}
