import type { ComponentChildren, JSX, TargetedMouseEvent } from 'preact';
import { Icon, type IconName } from './icon';

interface CardProps {
  /** A heading above the card. */
  label?: string;
  /** An explanation below the card. */
  hint?: ComponentChildren;
  children: ComponentChildren;
}

export function Card({ label, hint, children }: CardProps): JSX.Element {
  return (
    <section class="card-group">
      {label && <h2 class="card-label">{label}</h2>}
      <div class="card">{children}</div>
      {hint && <small class="card-hint">{hint}</small>}
    </section>
  );
}

export interface RowText {
  icon?: IconName;
  /** An avatar or picture to show instead of the icon. */
  picture?: ComponentChildren;
  label: ComponentChildren;
  /** A second, smaller line. */
  detail?: ComponentChildren;
}

interface Props extends RowText {
  /** The trailing content: a value, a badge or a control. */
  children?: ComponentChildren;
  /** The row opens another page. */
  arrow?: boolean;
  /** Whether the action is destructive. Such rows come last. */
  danger?: boolean;
  disabled?: boolean;
  onClick?: (event: TargetedMouseEvent<HTMLButtonElement>) => void;
  /** A URL that the row opens in a new tab. */
  href?: string;
}

/** A line of a card: an icon, a label, and then a value, a control or an arrow. */
export function Row({ children, arrow, danger, disabled, onClick, href, ...text }: Props): JSX.Element {
  const classes = rowClass(text) + (danger ? ' alarm' : '');
  const content = (
    <>
      <RowStart {...text} />
      {(children || arrow) && (
        <span class="row-end">
          {children}
          {arrow && <Icon name="next" />}
        </span>
      )}
    </>
  );
  if (href) {
    return (
      <a class={classes} href={href} target="_blank" rel="noopener noreferrer">
        {content}
      </a>
    );
  }
  if (!onClick) return <div class={classes}>{content}</div>;
  return (
    <button type="button" class={classes} disabled={disabled} onClick={onClick}>
      {content}
    </button>
  );
}

export const rowClass = ({ icon, picture }: RowText): string =>
  picture ? 'row with-picture' : icon ? 'row with-icon' : 'row';

export function RowStart({ icon, picture, label, detail }: RowText): JSX.Element {
  return (
    <>
      {icon ? <Icon name={icon} /> : picture}
      <span class="row-label">
        {label}
        {detail && <small>{detail}</small>}
      </span>
    </>
  );
}
