import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { CallSession } from '../../../engine/features/calls/api';
import { IconButton } from '../../components/button';
import { Icon } from '../../components/icon';
import { titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { keepScreenOn } from '../../shared/wake-lock';
import { pausePlaying } from '../../widgets/files/media/player';
import { isRecording } from '../../widgets/files/media/recording-state';
import { CallScreen } from './call-screen';
import { CallEnding } from './ending';
import { SoundButton, StreamAudio } from './playback';
import { minimized, showCall } from './state';
import { CallStatus, isCalling } from './status';
import { JOIN_OR_LEAVE, play, RINGBACK, suppressRinging } from './tones';

export function CurrentCall({ session }: { session: CallSession }): JSX.Element {
  const ending = session.ending.value;
  if (ending) return <CallEnding ending={ending} wasConnected={session.connectedAt.value !== undefined} />;
  return <LiveCall session={session} />;
}

/** Returns a function that ends the asking. */
function askBeforeClosing(): () => void {
  const ask = (event: Event): void => event.preventDefault();
  addEventListener('beforeunload', ask);
  return () => removeEventListener('beforeunload', ask);
}

function LiveCall({ session }: { session: CallSession }): JSX.Element {
  const hasRingback = isCalling(session);
  const failure = session.media.failure.value;
  // The microphone must not stay on without its controls, for example after the layout has crashed.
  useEffect(() => () => void (session.ending.peek() ?? session.hangUp()), []);
  useEffect(keepScreenOn, []);
  useEffect(askBeforeClosing, []);
  // The others must not hear a voice message.
  useEffect(() => isRecording.subscribe(isOn => session.media.suspendMicrophone(isOn)), []);
  useEffect(suppressRinging, []);
  useEffect(pausePlaying, []);
  useEffect(() => (hasRingback ? play(RINGBACK) : undefined), [hasRingback]);
  // The tiles may be out of sight, so a tone announces each change of the listeners.
  const listeners = session.chat.value.peer ? '' : session.participants.value.map(({ id }) => id).join();
  useEffect(() => (listeners ? play(JOIN_OR_LEAVE) : undefined), [listeners]);
  // The bar has no room to explain a failure.
  useEffect(() => failure && showCall(), [failure]);
  return (
    <>
      {minimized.value === session ? (
        <CallBar session={session} />
      ) : (
        <CallScreen session={session} onMinimize={() => (minimized.value = session)} />
      )}
      {session.participants.value.map(
        ({ id, audioStream }) => audioStream && <StreamAudio key={id} stream={audioStream} />,
      )}
    </>
  );
}

/** The minimized call. Its icon shows whether the user still sends a camera or a screen. */
function CallBar({ session }: { session: CallSession }): JSX.Element {
  const { isMuted, video } = session.media.state.value;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // The button that opened the call screen may be gone.
    if (document.activeElement === document.body) button.current!.focus();
  }, []);
  return (
    <aside class="call call-bar" aria-label={t('call.ongoing')}>
      <button ref={button} type="button" onClick={showCall}>
        <span class="visually-hidden">{t('call.return')}</span>
        {video === 'off' && <Icon name="phone" />}
        {video === 'camera' && <Icon name="video" label={t('camera')} />}
        {video === 'screen' && <Icon name="laptop" />}
        <bdi class="name truncated">{video === 'screen' ? t('call.sharing') : titleOf(session.chat.value)}</bdi>
        <small class="truncated">
          <CallStatus session={session} />
        </small>
      </button>
      <SoundButton />
      <IconButton
        icon={isMuted ? 'microphoneOff' : 'microphone'}
        label={t('call.mute')}
        aria-pressed={isMuted}
        onClick={() => void session.media.setMuted(!isMuted)}
      />
      <IconButton icon="hangUp" label={t('call.end')} onClick={() => session.hangUp()} />
    </aside>
  );
}
