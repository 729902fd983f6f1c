import type { JSX } from 'preact';
import { LOGIN_QUERY } from '../../../base-url';
import type { Parley } from '../../../model';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { t } from '../../shared/texts';

export const isLoginRequired = ({ problems }: Parley): boolean =>
  problems.value.some(({ code }) => code === 'login_required');

/**
 * Loads the page from the server, whose login handler then takes over. It uses the top window, since a login does not
 * belong in a frame. The fragment may hold an invite link.
 */
export const logIn = (): void =>
  (top ?? window).location.replace(location.origin + location.pathname + LOGIN_QUERY + location.hash);

/** The banner for a session that has ended at the application or proxy in front of the node. */
export function LoginStrip(): JSX.Element {
  return (
    <Strip
      urgent
      actions={
        <Button look="link" onClick={logIn}>
          {t('loggedOut.again')}
        </Button>
      }
    >
      {t('problem.login_required')}
    </Strip>
  );
}
