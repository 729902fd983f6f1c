import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { NewFile } from '../../../../model';
import { IconButton } from '../../../components/button';
import { lazy } from '../../../components/lazy';
import { focusComposer } from '../../../shared/focus';
import { t } from '../../../shared/texts';
import { hasMouse } from '../../../shared/viewport';
import type { RecordFailure } from './recorder';
import { type HoldPhase, useHold } from './use-hold';

const RecordBar = lazy(async () => (await import('./record-bar')).RecordBar);

/** The parts of the composer for voice messages. `bar` hides the row that follows it. */
export function useRecording(
  isOffered: boolean,
  send: (file: NewFile) => void,
): Record<'button' | 'bar' | 'failure', JSX.Element | null> {
  const [state, setState] = useState<'recording' | 'closed' | RecordFailure>();
  const [hold, setHold] = useState<HoldPhase>();
  const start = (phase?: HoldPhase): void => {
    setHold(phase);
    setState('recording');
  };
  const onPointerDown = useHold(phase => {
    if (phase === 'held') start(phase);
    else if (phase === 'cancelled') setState(now => (now === 'recording' ? 'closed' : now));
    else setHold(phase);
  });
  const wasRecording = useRef(false);
  useLayoutEffect(() => {
    // Focus the composer only with a mouse, since on a phone that would open the keyboard.
    if (wasRecording.current && hasMouse) focusComposer();
    else if (wasRecording.current) document.getElementById('record')?.focus();
    wasRecording.current = state === 'recording';
  }, [state]);
  const hasFailed = state !== undefined && state !== 'recording' && state !== 'closed';
  if (hasFailed && !isOffered) setState(undefined);
  return {
    button: isOffered ? (
      <IconButton
        key="record"
        id="record"
        icon="microphone"
        look="soft"
        label={t('record')}
        // Ignore the second click of a double click on Send, which was at this position.
        onClick={event => event.detail > 1 || start()}
        onPointerDown={onPointerDown}
        // A long press must open no menu, and a slide must not scroll.
        onContextMenu={event => event.preventDefault()}
        style={{ touchAction: 'none' }}
      />
    ) : null,
    bar:
      state === 'recording' ? (
        <RecordBar
          hold={hold}
          onSend={file => {
            setState('closed');
            send(file);
          }}
          onClose={failure => setState(failure ?? 'closed')}
        />
      ) : null,
    failure: hasFailed ? (
      <p class="error-message alarm" role="alert">
        {t(`record.${state}`)}
      </p>
    ) : null,
  };
}
