import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { NewFile } from '../../../../model';
import { IconButton } from '../../../components/button';
import { useParley } from '../../../shared/context';
import { t } from '../../../shared/texts';
import { playLength, playTime } from './clock';
import { BARS, readLevels } from './levels';
import { pausePlaying, usePlayer } from './player';
import { Recorder, type RecordFailure } from './recorder';
import { blobSource } from './source';
import type { HoldPhase } from './use-hold';
import { SeekBar, Wave } from './wave';

/** Releasing the button any earlier counts as a slow tap, and the recording goes on. */
const MIN_HELD_MS = 400;

interface Props {
  /** Set if the user has begun by holding the microphone button. */
  hold: HoldPhase | undefined;
  onSend: (file: NewFile) => void;
  onClose: (failure?: RecordFailure) => void;
}

/** The voice recording bar, which replaces the composer's field. It starts recording on mount. */
export function RecordBar({ hold, onSend, onClose }: Props): JSX.Element {
  const parley = useParley();
  const recorder = useMemo(() => new Recorder(parley.files.largest.peek()), []);
  const [sends, setSends] = useState(false);
  const bar = useRef<HTMLDivElement>(null);
  const now = recorder.state.value;
  const focus = (selector: string): void => bar.current!.querySelector<HTMLElement>(selector)!.focus();
  useLayoutEffect(() => {
    pausePlaying();
    void recorder.start();
    focus(':scope > :last-child');
    return () => recorder.stop();
  }, []);
  useEffect(() => {
    if (now.state === 'failed') onClose(now.reason);
    else if (now.state === 'recorded' && sends) onSend(now.file);
    // Restore the focus, since the stop button was removed.
    else if (now.state === 'recorded' && document.activeElement === document.body) focus('.record-field > button');
  }, [now, sends]);

  const finish = (): void => {
    setSends(true);
    recorder.stop();
  };
  useLayoutEffect(() => {
    if (hold === 'released' && recorder.milliseconds.peek() >= MIN_HELD_MS) finish();
  }, [hold]);
  const send = (event: MouseEvent): void => {
    // Ignore the second click of a double click on the microphone button, which was at this position.
    if (now.state !== 'asking' && event.detail <= 1) finish();
  };
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    if (now.state === 'recording') recorder.stop();
    else onClose();
  };
  return (
    <div ref={bar} class="composer-row record-bar" role="group" aria-label={t('media.voice')} onKeyDown={press}>
      <IconButton icon="trash" label={t('record.discard')} onClick={() => onClose()} />
      {now.state === 'recorded' ? <Review file={now.file} /> : <Live recorder={recorder} isHeld={hold === 'held'} />}
      <span class="visually-hidden" role="status">
        {now.state === 'recording' ? t('record.recording') : now.state === 'recorded' && t('record.stopped')}
      </span>
      <IconButton
        icon="send"
        look="main"
        label={t('record.send')}
        aria-disabled={now.state === 'asking'}
        onClick={send}
      />
    </div>
  );
}

function Live({ recorder, isHeld }: { recorder: Recorder; isHeld: boolean }): JSX.Element {
  if (recorder.state.value.state === 'asking') return <p class="record-field asking quiet">{t('record.asking')}</p>;
  return (
    <div class="record-field">
      <span class="record-dot" />
      <span role="timer">{playTime(recorder.milliseconds.value / 1000)}</span>
      {isHeld ? (
        <small>{t('record.slide')}</small>
      ) : (
        <>
          <Wave bars={recorder.recent.value} lit={BARS} />
          <IconButton icon="stop" label={t('record.stop')} onClick={() => recorder.stop()} />
        </>
      )}
    </div>
  );
}

function Review({ file }: { file: NewFile }): JSX.Element {
  const player = usePlayer(file, async signal => blobSource(file.blob, signal), file.milliseconds);
  const seconds = player.seconds.value;
  return (
    <div class="record-field review">
      <IconButton
        icon={player.isActive ? 'pause' : 'play'}
        label={t(player.isActive ? 'media.pause' : 'record.listen')}
        onClick={() => player.toggle()}
      />
      <SeekBar player={player} levels={readLevels(file.preview)} />
      <span>{seconds > 0 ? playTime(seconds) : playLength(player.duration.value)}</span>
      <audio ref={player.attach} />
    </div>
  );
}
