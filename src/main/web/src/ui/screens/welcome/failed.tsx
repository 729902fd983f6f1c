import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { Button } from '../../components/button';
import { ParleyContext } from '../../shared/context';
import { replace } from '../../shared/route';
import { t } from '../../shared/texts';
import { copyDiagnostics } from '../../widgets/status/diagnostics';
import { Step, WelcomeFrame } from './frame';

/** Reloads at the chat list, since the current route would survive the reload and might crash again. */
function reloadAtList(): void {
  replace({ at: 'list' });
  location.reload();
}

export type FailureText =
  'failed.text' | 'failed.outdated' | 'failed.downgraded' | 'failed.insecure' | 'problem.offline';

/** The error screen for a failed startup or render. It works without an engine. */
export function Failed({ text = 'failed.text' }: { readonly text?: FailureText }): JSX.Element {
  const parley = useContext(ParleyContext);
  return (
    <WelcomeFrame>
      <Step icon="alert" title={t('failed.title')} text={t(text)}>
        <Button look="main" onClick={reloadAtList}>
          {t('failed.reload')}
        </Button>
        <Button onClick={() => copyDiagnostics(parley)}>{t('diagnostics')}</Button>
      </Step>
    </WelcomeFrame>
  );
}
