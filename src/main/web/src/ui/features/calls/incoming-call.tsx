import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { Call, Calls } from '../../../engine/features/calls/api';
import type { Parley } from '../../../model';
import { Button } from '../../components/button';
import { PersonFlag } from '../../components/flag';
import { Icon } from '../../components/icon';
import { Modal } from '../../components/modal';
import { useParley } from '../../shared/context';
import { reportUnexpected } from '../../shared/errors';
import { nameOf } from '../../shared/person';
import { route } from '../../shared/route';
import { t } from '../../shared/texts';
import { closeNotification, notify } from '../../widgets/notifications/notify';
import { Name } from '../../widgets/people/person';
import { CallButton } from './call-button';
import { liveSession } from './state';
import { CALL_WAITING, play, ring, suppressRinging } from './tones';

const INPUT_PAUSE_MS = 800;

/** Returns true until the user has paused, since earlier keys and taps were meant for the page below. */
function useIsStillTyping(): boolean {
  const [isTyping, setTyping] = useState(true);
  useLayoutEffect(() => {
    const listeners = new AbortController();
    let timer = 0;
    const wait = (): void => {
      clearTimeout(timer);
      timer = window.setTimeout(() => setTyping(false), INPUT_PAUSE_MS);
    };
    wait();
    addEventListener('keydown', wait, listeners);
    // Impatient taps on a button must not keep it disabled.
    addEventListener('pointerdown', ({ target }) => (target as Element).closest('button') ?? wait(), listeners);
    return () => {
      clearTimeout(timer);
      listeners.abort();
    };
  }, []);
  return isTyping;
}

/** Replaces "is calling" in a hidden tab's notification, once the ringing has stopped. */
function updateNotification(parley: Parley, calls: Calls, rung: Call): void {
  const call = calls.recentIn(rung.chat.id).find(({ message }) => message.id === rung.message.id);
  if (call?.status === 'missed') notify(parley, call);
  else if (call?.status !== 'ringing') closeNotification(rung.chat.id, [rung.message.id]).catch(reportUnexpected);
}

/** Rings for a call. Back and Escape silence the call without declining it, and its chat still offers to join. */
export function IncomingCall({ call }: { call: Call }): JSX.Element | null {
  const parley = useParley();
  const { calls } = parley.features;
  const [isSilenced, setSilenced] = useState(false);
  const disabled = useIsStillTyping();
  const isBusy = liveSession(parley) !== undefined;
  useEffect(() => (isSilenced ? suppressRinging() : isBusy ? play(CALL_WAITING) : ring()), [isSilenced, isBusy]);
  useEffect(() => () => updateNotification(parley, calls, call), []);
  if (isSilenced) return null;

  // A navigation closes all layers too. This one reopens, since a tap on the call's notification navigates.
  const openedAt = route.value;
  const silence = (): void => queueMicrotask(() => setSilenced(route.peek() === openedAt));
  const { author } = call.message;
  const { isVideo } = call.invitation;
  return (
    <Modal key={openedAt} class="call" label={t('call.isCalling', { name: nameOf(author) })} onClose={silence}>
      <div class="call-incoming centered">
        <small>
          <Icon name="lock" inline /> {t('call.encrypted')}
        </small>
        <div class="stack centered">
          <PersonFlag person={author} size={136} />
          <h1>
            <Name person={author} marks />
          </h1>
          <p class="quiet">{t(isVideo ? 'call.incoming.video' : 'call.incoming.voice')}</p>
          {isBusy && <p>{t('call.answer.replaces')}</p>}
        </div>
        {isVideo && (
          <Button look="soft" icon="phone" compact disabled={disabled} onClick={() => void calls.join(call, false)}>
            {t('call.answer.voice')}
          </Button>
        )}
        <div class="call-buttons">
          <CallButton
            icon="hangUp"
            look="reject"
            label={t('decline')}
            disabled={disabled}
            onClick={() => void calls.decline(call)}
          />
          <CallButton
            icon={isVideo ? 'video' : 'phone'}
            look="accept"
            label={t('call.answer')}
            disabled={disabled}
            onClick={() => void calls.join(call, isVideo)}
          />
        </div>
      </div>
    </Modal>
  );
}
