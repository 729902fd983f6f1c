import type { JSX } from 'preact';
import { useParley } from '../../shared/context';
import { replace } from '../../shared/route';
import { t } from '../../shared/texts';
import { Step } from './frame';
import { JoinForm } from './from-device';

/** Receives an account that moves here from another server. Any site can open this screen, so it waits for a tap. */
export function Arrive({ link }: { link: string }): JSX.Element {
  const { account } = useParley();
  const leave = (): void => replace({ at: 'list' });
  const join = async (show: (digits: string) => void, signal: AbortSignal): Promise<void> => {
    const report = (digits: string): void => {
      // Any opener may receive the verification digits, which are no secret from whoever has the device code.
      window.opener?.postMessage({ digits }, '*');
      show(digits);
    };
    await account.joinDevice(link, report, signal);
    window.opener = null;
    leave();
  };
  return (
    <Step icon="refresh" title={t('move.arrive')} text={t('move.arrive.text')} onBack={leave}>
      <JoinForm waiting={t('move.arrive.waiting')} hint={t('move.arrive.hint')} onJoin={join} />
    </Step>
  );
}
