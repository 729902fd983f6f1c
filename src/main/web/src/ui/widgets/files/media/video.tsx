import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Icon } from '../../../components/icon';
import { t } from '../../../shared/texts';
import { bytes } from '../../../shared/units';
import { describeExpiry, type FileProps, useEarlyExpiry } from '../file-state';
import { playLength } from './clock';
import { PlayFailure } from './failure';
import { useFilePlayer } from './use-file-player';

/** The minimum tile width for inline playback. Narrower tiles cannot fit the controls, and play in full screen. */
const INLINE_PX = 200;

/** A button over the preview that its parent draws. After a tap the video plays there, with the browser's controls. */
export function Video({ isSmall, ...props }: FileProps & { isSmall: boolean }): JSX.Element {
  const { name, size, milliseconds } = props.file;
  const { player, progress, isExpired } = useFilePlayer(props);
  const expiry = useEarlyExpiry(props.message);
  const frame = useRef<HTMLDivElement>(null);
  const isOpen = player.isOpen.value;
  const failure = player.failure.value;
  const label = name || t('media.video');
  const length = isExpired ? t('photo.gone') : milliseconds > 1 ? playLength(milliseconds / 1000) : '';
  const until = expiry && !isExpired && !isSmall && describeExpiry(expiry);
  const facts = [length, bytes(size), until].filter(Boolean).join(' · ');
  const hadFocus = frame.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    // Keep the focus when the play button and the video replace each other.
    if (hadFocus)
      frame.current!.querySelector<HTMLElement>(isOpen ? 'video' : 'button')!.focus({ preventScroll: true });
  }, [isOpen]);
  const press = ({ detail: clicks }: MouseEvent): void => {
    // The second half of a double click must not cancel what the first has started.
    if (clicks > 1) return;
    const tile = frame.current!;
    if (!player.isActive && !document.fullscreenElement) {
      const fits = tile.offsetWidth >= INLINE_PX;
      // On an iPhone, disabling `playsInline` is the only way to full screen.
      tile.querySelector('video')!.playsInline = fits;
      tile.onfullscreenchange = () => fits || document.fullscreenElement || player.close();
      if (!fits && document.fullscreenEnabled) tile.requestFullscreen().catch(() => undefined);
    }
    player.toggle();
  };
  return (
    <div ref={frame} class={isExpired ? 'video expired' : 'video'}>
      <video
        ref={player.attach}
        hidden={!isOpen}
        controls={isOpen}
        // Disable download and casting, since only this tab can read the video's URL.
        controlsList="nodownload noremoteplayback"
        aria-label={label}
        // A drag on the controls must not swipe the message.
        onPointerDown={event => event.stopPropagation()}
      />
      {!isOpen && (
        <button
          type="button"
          class="video-start"
          aria-label={player.isActive ? t('cancel') : `${t('media.play', { name: label })}, ${facts}`}
          data-waiting={player.isActive}
          onClick={press}
        >
          <Icon name={player.isActive ? 'close' : isExpired ? 'clock' : 'play'} />
          <span class="video-facts">
            <bdi>{progress ?? ((isSmall && length) || facts)}</bdi>
          </span>
        </button>
      )}
      {failure && <PlayFailure {...props} failure={failure} />}
    </div>
  );
}
