import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { IconButton } from '../../../components/button';
import { t } from '../../../shared/texts';
import { bytes } from '../../../shared/units';
import type { FileProps } from '../file-state';
import { playLength, playTime } from './clock';
import { PlayFailure } from './failure';
import { readLevels } from './levels';
import { useFilePlayer } from './use-file-player';
import { SeekBar } from './wave';

const SPEEDS = [1, 1.5, 2];
/** The playback speed that all voice messages share. */
const voiceSpeed = signal(1);

/** A voice message, or a sound with a name. Its parent has the class `sound`. */
export function Sound(props: FileProps): JSX.Element {
  const { name, size, preview } = props.file;
  const { player, progress, isExpired } = useFilePlayer(props);
  const failure = player.failure.value;
  const isStarted = player.isOpen.value;
  const duration = player.duration.value;
  const speed = name ? 1 : voiceSpeed.value;
  useLayoutEffect(() => player.setSpeed(speed), [player, speed]);
  const position = isStarted || player.seconds.value > 0 ? playTime(player.seconds.value) : '';
  const times = isExpired
    ? t('photo.gone')
    : [position, duration > 0 && playLength(duration)].filter(Boolean).join(' / ');
  return (
    <>
      <IconButton
        icon={player.isActive ? 'pause' : isExpired ? 'clock' : 'play'}
        look={isExpired ? undefined : 'main'}
        data-expired={isExpired}
        label={player.isActive ? t('media.pause') : name ? t('media.play', { name }) : t('media.playVoice')}
        data-waiting={player.state.value === 'waiting'}
        onClick={() => player.toggle()}
      />
      <div>
        {name && <bdi class="sound-name truncated">{name}</bdi>}
        <SeekBar player={player} levels={readLevels(preview)} />
        <small class="sound-facts">
          <span dir="auto">
            {progress ?? (name && !position ? [times, bytes(size)].filter(Boolean).join(' · ') : times)}
          </span>
          {!name && isStarted && (
            <button
              type="button"
              class="sound-speed"
              aria-label={t('media.speed', { speed })}
              onClick={() => (voiceSpeed.value = SPEEDS[(SPEEDS.indexOf(speed) + 1) % SPEEDS.length]!)}
            >
              {t('media.times', { speed })}
            </button>
          )}
        </small>
      </div>
      {failure && <PlayFailure {...props} failure={failure} />}
      <audio ref={player.attach} />
    </>
  );
}
