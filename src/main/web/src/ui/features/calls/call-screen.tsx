import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { CallSession, CaptureFailure, MediaControls } from '../../../engine/features/calls/api';
import { Badge } from '../../components/badge';
import { Button, IconButton } from '../../components/button';
import { Icon } from '../../components/icon';
import { Modal } from '../../components/modal';
import { Card } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { Strip } from '../../components/strip';
import { RadioRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { hasMouse } from '../../shared/viewport';
import { wantsAttention } from '../../widgets/messages/unread-count';
import { TitleOf } from '../../widgets/people/person';
import { CallButton } from './call-button';
import { SoundButton } from './playback';
import { CallStatus, isCalling } from './status';
import { Tiles } from './tiles';

export function CallScreen({ session, onMinimize }: { session: CallSession; onMinimize: () => void }): JSX.Element {
  const { media } = session;
  const chat = session.chat.value;
  const [showsDevices, setShowsDevices] = useState(false);
  return (
    <Modal class="call" label={t('call.ongoing')} onClose={onMinimize}>
      <div class="call-screen">
        <header>
          <IconButton icon="down" label={t('call.minimize')} onClick={onMinimize} />
          <UnreadChats />
          <div>
            <h1 class="truncated">
              <TitleOf chat={chat} />
            </h1>
            <small>
              <Icon name="lock" inline label={t('call.encrypted')} /> <CallStatus session={session} />
            </small>
          </div>
          {media.devices.value.length > 0 && (
            <IconButton
              icon="sliders"
              label={t('call.devices')}
              aria-haspopup="dialog"
              onClick={() => setShowsDevices(true)}
            />
          )}
        </header>
        <Tiles session={session} />
        <Notices session={session} />
        <Controls session={session} />
      </div>
      {showsDevices && <DeviceSheet media={media} onClose={() => setShowsDevices(false)} />}
    </Modal>
  );
}

/** The call covers the chats, so it shows how many have new messages. */
function UnreadChats(): JSX.Element | null {
  const count = useParley().conversations.value.filter(wantsAttention).length;
  return count > 0 ? <Badge label={t('call.unread', { count })}>{count}</Badge> : null;
}

function describeFailure({ source, reason }: CaptureFailure): string {
  if (source === 'screen') return t('call.screen.failed');
  if (source === 'camera') return t(`call.camera.${reason}`);
  return [t(`record.${reason}`), t('call.listening')].join(' ');
}

function Notices({ session }: { session: CallSession }): JSX.Element {
  const { media } = session;
  // Members of one club need not accept each other.
  const mayNotRing = !useParley().network.value && isCalling(session) && session.chat.value.awaitsReply;
  const failure = media.failure.value;
  const [dismissed, setDismissed] = useState<CaptureFailure>();
  return (
    <div class="call-notices stack">
      <SoundButton />
      {failure && failure !== dismissed && (
        <Strip
          urgent
          actions={
            <Button look="link" onClick={() => setDismissed(failure)}>
              {t('ok')}
            </Button>
          }
        >
          {describeFailure(failure)}
        </Strip>
      )}
      {mayNotRing && <Strip icon="info">{t('call.request')}</Strip>}
      {media.state.value.video === 'screen' && <Strip icon="laptop">{t('call.sharing')}</Strip>}
    </div>
  );
}

function Controls({ session }: { session: CallSession }): JSX.Element {
  const { media } = session;
  const { isMuted, video } = media.state.value;
  const cameras = media.devices.value.filter(({ source }) => source === 'camera');
  return (
    <footer class="centered">
      <div class="call-buttons">
        {cameras.length > 1 && (
          <CallButton
            icon="refresh"
            label={t('call.flip')}
            disabled={video !== 'camera'}
            onClick={() => void media.flipCamera()}
          />
        )}
        {media.canShareScreen && (
          <CallButton
            icon="laptop"
            label={t('call.share')}
            pressed={video === 'screen'}
            onClick={() => void media.setScreenSharing(video !== 'screen')}
          />
        )}
        <CallButton
          icon="video"
          label={t('camera')}
          pressed={video === 'camera'}
          onClick={() => void media.setCamera(video !== 'camera')}
        />
        <CallButton
          icon={isMuted ? 'microphoneOff' : 'microphone'}
          label={t('call.mute')}
          pressed={isMuted}
          onClick={() => void media.setMuted(!isMuted)}
        />
        <CallButton icon="hangUp" look="reject" label={t('call.end')} onClick={() => session.hangUp()} />
      </div>
      {!hasMouse && <small>{t('call.keepOpen')}</small>}
    </footer>
  );
}

function DeviceSheet({ media, onClose }: { media: MediaControls; onClose: () => void }): JSX.Element {
  return (
    <Sheet title={t('call.devices')} onClose={onClose}>
      {(['microphone', 'camera'] as const).map(source => {
        const devices = media.devices.value.filter(one => one.source === source);
        const kind = t(source === 'camera' ? 'camera' : 'call.microphone');
        return (
          devices.length > 0 && (
            <Card label={kind}>
              {devices.map((device, index) => (
                <RadioRow
                  key={device.id}
                  group={source}
                  label={device.label || `${kind} ${index + 1}`}
                  checked={device.isSelected}
                  onChange={() => void media.select(device)}
                />
              ))}
            </Card>
          )
        );
      })}
    </Sheet>
  );
}
