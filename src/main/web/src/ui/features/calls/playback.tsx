import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../../components/button';
import { t } from '../../shared/texts';

/** The audio elements that the autoplay policy has refused, or that the system has paused. */
const silent = signal<readonly HTMLMediaElement[]>([]);

/** Plays a stream. Any click retries a refused playback, since browsers allow it during a user gesture. */
function usePlayback<T extends HTMLMediaElement>(stream: MediaStream) {
  const ref = useRef<T>(null);
  useLayoutEffect(() => {
    const element = ref.current!;
    const listeners = new AbortController();
    const setSilent = (isSilent: boolean): void => {
      const others = silent.peek().filter(other => other !== element);
      silent.value = isSilent && !element.muted && !listeners.signal.aborted ? [...others, element] : others;
    };
    const start = (): void => {
      if (element.paused) element.play().catch(({ name }: Error) => setSilent(name === 'NotAllowedError'));
    };
    element.srcObject = stream;
    element.addEventListener('play', () => setSilent(false), listeners);
    element.addEventListener('pause', () => setSilent(stream.active), listeners);
    addEventListener('click', start, listeners);
    document.addEventListener('visibilitychange', start, listeners);
    start();
    return () => {
      listeners.abort();
      setSilent(false);
      element.srcObject = null;
    };
  }, [stream]);
  return ref;
}

export function StreamAudio({ stream }: { stream: MediaStream }): JSX.Element {
  return <audio ref={usePlayback<HTMLAudioElement>(stream)} />;
}

export function StreamVideo({ stream, isMirrored }: { stream: MediaStream; isMirrored?: boolean }): JSX.Element {
  return (
    <video
      ref={usePlayback<HTMLVideoElement>(stream)}
      class={isMirrored ? 'call-mirror' : undefined}
      muted
      playsInline
      aria-hidden="true"
    />
  );
}

/** Asks for the click that `usePlayback` waits for, so the button needs no handler. */
export function SoundButton(): JSX.Element | null {
  if (silent.value.length === 0) return null;
  return (
    <Button look="main" compact>
      {t('call.playSound')}
    </Button>
  );
}
