import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { CallSession } from '../../../engine/features/calls/api';
import { currentTime } from '../../shared/environment';
import { t } from '../../shared/texts';
import { playTime } from '../../widgets/files/media/clock';

/** Whether the user waits for the other person of a dialog to answer. */
export const isCalling = ({ phase, chat, connectedAt }: CallSession): boolean =>
  phase.value === 'waiting' && chat.value.kind === 'dialog' && connectedAt.value === undefined;

function describePhase(session: CallSession): string | undefined {
  const phase = session.phase.value;
  if (phase === 'connected') return undefined;
  if (phase === 'preparing') return t('record.asking');
  return t(isCalling(session) ? 'call.calling' : `call.${phase}`);
}

function Timer({ since }: { since: number }): JSX.Element {
  const [now, setNow] = useState(currentTime);
  useEffect(() => {
    const timer = setInterval(() => setNow(currentTime()), 1000);
    return () => clearInterval(timer);
  }, []);
  return <span role="timer">{playTime(Math.max(0, now - since) / 1000)}</span>;
}

/** Shows the phase of a call, or its duration. Screen readers announce only the phase. */
export function CallStatus({ session }: { session: CallSession }): JSX.Element {
  const phase = describePhase(session);
  const since = session.connectedAt.value;
  return (
    <>
      <span role="status">{phase}</span>
      {!phase && since !== undefined && <Timer since={since} />}
    </>
  );
}
