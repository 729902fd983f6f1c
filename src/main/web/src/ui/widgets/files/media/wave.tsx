import type { JSX } from 'preact';
import { t } from '../../../shared/texts';
import { playLength, playTime } from './clock';
import { toBars } from './levels';
import type { Player } from './player';

const HEIGHT = 24;
/** An arrow key moves by a twentieth of the whole, but at most this far. */
const KEY_SECONDS = 5;
const KEYS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1 };

/** A waveform with one bar per level. The first `lit` bars have the accent colour. */
export function Wave({ bars, lit }: { bars: readonly number[]; lit: number }): JSX.Element {
  const lines = bars.map((level, bar) => {
    const height = (level / 255) * (HEIGHT - 4) + 0.1;
    return `M${bar + 0.5} ${((HEIGHT - height) / 2).toFixed(1)}v${height.toFixed(1)}`;
  });
  return (
    <svg class="wave" viewBox={`0 0 ${bars.length} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
      <path d={lines.slice(lit).join('')} />
      <path class="lit" d={lines.slice(0, lit).join('')} />
    </svg>
  );
}

/** Shows and changes a player's position. Without levels it is a plain track. */
export function SeekBar({ player, levels }: { player: Player; levels: readonly number[] }): JSX.Element {
  const duration = player.duration.value;
  const seconds = Math.min(player.seconds.value, duration);
  const part = duration > 0 ? seconds / duration : 0;
  const bars = toBars(levels);
  const press = (event: KeyboardEvent): void => {
    const direction = KEYS[event.key];
    if (!direction || event.altKey) return;
    event.preventDefault();
    player.seek(Math.max(0, Math.min(duration, seconds + direction * Math.min(KEY_SECONDS, duration / 20))));
  };
  return (
    <span class="seek-bar" dir="ltr">
      {levels.length > 0 ? (
        <Wave bars={bars} lit={Math.ceil(part * bars.length)} />
      ) : (
        <span class="seek-track">
          <span style={{ inlineSize: `${100 * part}%` }} />
        </span>
      )}
      <input
        type="range"
        max={duration}
        step="any"
        value={seconds}
        disabled={duration === 0}
        aria-label={t('media.position')}
        aria-valuetext={t('media.positionOf', { position: playTime(seconds), duration: playLength(duration) })}
        onInput={({ currentTarget }) => player.seek(currentTarget.valueAsNumber)}
        onKeyDown={press}
        // A drag must not swipe the message.
        onPointerDown={event => event.stopPropagation()}
      />
    </span>
  );
}
