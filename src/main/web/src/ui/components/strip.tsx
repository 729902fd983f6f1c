import type { ComponentChildren, JSX } from 'preact';
import { Icon, type IconName } from './icon';

interface Props {
  icon?: IconName;
  /** Something is broken until the user acts. Screen readers announce it at once. */
  urgent?: boolean;
  /** Buttons with the look `link`. */
  actions?: ComponentChildren;
  children: ComponentChildren;
}

/** A banner for a warning or a reminder. Use it only for problems. */
export function Strip({ icon = 'alert', urgent, actions, children }: Props): JSX.Element {
  return (
    <div class={urgent ? 'strip urgent' : 'strip'}>
      <Icon name={icon} />
      <p role={urgent ? 'alert' : undefined}>{children}</p>
      {actions && <span class="strip-actions">{actions}</span>}
    </div>
  );
}
