import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Ending } from '../../../engine/features/calls/api';
import { MAX_PEOPLE } from '../../../engine/features/calls/call-state';
import { Button } from '../../components/button';
import { Sheet } from '../../components/sheet';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { type Key, t } from '../../shared/texts';

const TEXTS: Record<Exclude<Ending['reason'], 'failed'>, Key> = {
  hung_up: 'call.ended',
  over: 'call.ended',
  unanswered: 'call.unanswered',
  declined: 'call.declined',
  elsewhere: 'call.elsewhere',
  full: 'call.full',
  removed: 'problem.not_member',
  no_route: 'call.noRoute',
  no_relay: 'call.noRelay',
  lost: 'call.lost',
  insecure: 'call.insecure',
  unsupported: 'call.unsupported',
};

const ORDINARY: readonly Ending['reason'][] = ['hung_up', 'over', 'unanswered', 'declined', 'elsewhere'];

/** Says why a call has ended: in a toast, or in a sheet if the user has to act. */
export function CallEnding({ ending, wasConnected }: { ending: Ending; wasConnected: boolean }): JSX.Element | null {
  const { calls } = useParley().features;
  const text =
    ending.reason === 'failed' ? describeProblem(ending.problem) : t(TEXTS[ending.reason], { count: MAX_PEOPLE });
  const isOrdinary = ORDINARY.includes(ending.reason);
  const dismiss = (): void => {
    // The next call may have begun already.
    if (calls.current.peek()?.ending.peek() === ending) calls.dismiss();
  };
  useLayoutEffect(() => {
    if (!isOrdinary) return;
    showToast(text);
    dismiss();
  }, []);
  if (isOrdinary) return null;
  return (
    <Sheet title={t(wasConnected ? 'call.ended' : 'call.failed')} text={text} onClose={dismiss}>
      <Button onClick={dismiss}>{t('ok')}</Button>
    </Sheet>
  );
}
