import type { ComponentChildren, JSX } from 'preact';
import { useContext, useEffect, useRef } from 'preact/hooks';
import { IconButton } from '../../components/button';
import { Logo } from '../../components/flag';
import { Icon, type IconName } from '../../components/icon';
import { ParleyContext, useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { isLoginRequired, LoginStrip } from '../../widgets/status/login-strip';
import { Bunting } from './bunting';

/** The frame of all screens before sign-in. It holds one `Step`. */
export function WelcomeFrame({ children }: { children: ComponentChildren }): JSX.Element {
  // The screen for a failed startup has no engine.
  const parley = useContext(ParleyContext);
  return (
    <main class="welcome">
      {parley && isLoginRequired(parley) && <LoginStrip />}
      <div class="welcome-top">
        <p class="wordmark name">
          <Logo size={22} />
          Parley
        </p>
        <Bunting />
      </div>
      {children}
    </main>
  );
}

interface Props {
  icon?: IconName;
  /** An avatar of 80 pixels to show instead of the icon. */
  picture?: ComponentChildren;
  /** A line above the title. */
  lead?: ComponentChildren;
  title: ComponentChildren;
  text?: ComponentChildren;
  onBack?: () => void;
  footer?: ComponentChildren;
  children?: ComponentChildren;
}

export function Step({ icon, picture, lead, title, text, onBack, footer, children }: Props): JSX.Element {
  const step = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const find = (selector: string) => step.current!.querySelector<HTMLElement>(selector);
    (find('[autofocus]') ?? find('h1'))!.focus();
  }, []);
  return (
    <div class="welcome-step" ref={step}>
      {onBack && <IconButton icon="back" label={t('back')} onClick={onBack} />}
      <div class="welcome-picture">{icon ? <Icon name={icon} /> : picture}</div>
      <div class="welcome-heading stack centered">
        {lead}
        <h1 tabIndex={-1} dir="auto">
          {title}
        </h1>
        {text && <p class="quiet">{text}</p>}
      </div>
      {children}
      {footer && <div class="welcome-footer stack centered">{footer}</div>}
    </div>
  );
}

/**
 * The note about end-to-end encryption. It is omitted over plain HTTP, where an attacker could tamper with the client.
 */
export function Encrypted(): JSX.Element | null {
  if (useParley().connection.value.origin === 'exposed') return null;
  return (
    <small>
      <Icon name="lock" inline /> {t('encrypted')}
    </small>
  );
}
