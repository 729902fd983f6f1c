import type { ComponentChildren, JSX, TargetedMouseEvent } from 'preact';
import type { CallSession, MediaControls, Participant } from '../../../engine/features/calls/api';
import { IconButton } from '../../components/button';
import { PersonFlag } from '../../components/flag';
import { Icon } from '../../components/icon';
import { useParley } from '../../shared/context';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { ChatFlag } from '../../widgets/people/person';
import { StreamVideo } from './playback';

/**
 * Shows everybody in a call. `pair` fills the screen with the other person, `grid` has equal tiles, and `stage` gives
 * most of the room to shared screens.
 */
export function Tiles({ session }: { session: CallSession }): JSX.Element {
  const others = session.participants.value;
  const screens = others.filter(({ video }) => video === 'screen').length;
  const layout = screens > 0 ? 'stage' : others.length > 1 ? 'grid' : 'pair';
  return (
    <ul class="call-tiles" data-layout={layout} style={{ '--screens': screens }}>
      {others.length === 0 && (
        <li aria-hidden="true">
          <ChatFlag chat={session.chat.value} size={136} />
        </li>
      )}
      {others.map(one => (
        <ParticipantTile key={one.id} participant={one} />
      ))}
      {(layout !== 'pair' || session.media.state.value.video === 'camera') && <OwnTile media={session.media} />}
    </ul>
  );
}

function ParticipantTile({ participant }: { participant: Participant }): JSX.Element {
  const { person, state, video, videoStream, isMuted } = participant;
  const isConnected = state === 'connected';
  const isSpeaking = isConnected && participant.isSpeaking;
  return (
    <li data-video={video} class={isSpeaking ? 'speaking' : undefined}>
      {isConnected && video !== 'off' && videoStream ? (
        <StreamVideo stream={videoStream} />
      ) : (
        <PersonFlag person={person} size={136} />
      )}
      <Caption isMuted={isMuted}>
        <bdi class="name">{nameOf(person)}</bdi>
        {isSpeaking && <span class="visually-hidden">{t('call.speaking')}</span>}
      </Caption>
      {isConnected && video === 'screen' && <EnlargeButton />}
      {!isConnected && <small class="truncated">{t(`call.${state}`)}</small>}
    </li>
  );
}

/** Shows the video of its tile in full screen. An iPhone has that only for videos, under another name. */
function EnlargeButton(): JSX.Element {
  const enlarge = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    const video: (HTMLVideoElement & { webkitEnterFullscreen?(): void }) | null =
      currentTarget.parentElement!.querySelector('video');
    if (document.fullscreenEnabled) video?.requestFullscreen().catch(() => undefined);
    else video?.webkitEnterFullscreen?.();
  };
  return <IconButton icon="zoomIn" label={t('call.enlarge')} onClick={enlarge} />;
}

/** The user's tile. It does not show a shared screen, which could contain the tile itself. */
function OwnTile({ media }: { media: MediaControls }): JSX.Element {
  const me = useParley().me.value;
  const { isMuted, video } = media.state.value;
  const preview = video === 'camera' && media.preview.value;
  return (
    <li>
      {preview ? <StreamVideo {...preview} /> : me && <PersonFlag person={me} size={136} />}
      <Caption isMuted={isMuted}>
        <span class="name">{t('message.you')}</span>
      </Caption>
    </li>
  );
}

function Caption({ isMuted, children }: { isMuted: boolean; children: ComponentChildren }): JSX.Element {
  return (
    <p>
      {isMuted && <Icon name="microphoneOff" inline label={t('call.muted')} />}
      {children}
    </p>
  );
}
