import type { JSX } from 'preact';
import { isActive, MAX_PEOPLE } from '../../../engine/features/calls/call-state';
import { Confirm } from '../../components/confirm';
import { lazy } from '../../components/lazy';
import type { MenuItem } from '../../components/menu';
import { present } from '../../components/modal';
import { Card } from '../../components/row';
import { SwitchRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { showsChat } from '../../shared/single-chat';
import { t } from '../../shared/texts';
import type { FeatureContext, UiFeature } from '../feature';
import { CallLine, invitationOf, JoinBar, listPreview } from './in-chat';
import { kindOf, liveSession, minimized, startCall } from './state';

const CurrentCall = lazy(async () => (await import('./current-call')).CurrentCall);
const IncomingCall = lazy(async () => (await import('./incoming-call')).IncomingCall);

function Overlay(): JSX.Element {
  const { current, incoming } = useParley().features.calls;
  return (
    <>
      {current.value && <CurrentCall key={current.value} session={current.value} />}
      {incoming.value && showsChat(incoming.value.chat.id) && (
        <IncomingCall key={incoming.value.message.id} call={incoming.value} />
      )}
    </>
  );
}

function RelaySwitch(): JSX.Element {
  const parley = useParley();
  return (
    <Card>
      <SwitchRow
        icon="phone"
        label={t('call.relay')}
        detail={t('call.relay.text')}
        checked={parley.settings.value.relayCalls}
        onChange={relayCalls => parley.change({ relayCalls })}
      />
    </Card>
  );
}

function headerActions({ parley, chat }: FeatureContext): MenuItem[] {
  const { calls } = parley.features;
  if (!calls.mayCall(chat.conversation.value)) return [];
  return [true, false].map(isVideo => ({
    icon: isVideo ? 'video' : 'phone',
    label: kindOf(isVideo),
    select: () => confirmInGroup({ parley, chat }, isVideo),
  }));
}

/** Starts a call. In a group it asks first, since every member is notified. */
function confirmInGroup({ parley, chat }: FeatureContext, isVideo: boolean): void {
  const start = async (): Promise<void> => startCall(parley, chat.id, isVideo);
  if (chat.conversation.peek().peer || liveSession(parley) || parley.features.calls.recentIn(chat.id).some(isActive))
    return void start();
  present(close => (
    <Confirm
      title={t('call.group')}
      text={t('call.group.text', { count: MAX_PEOPLE })}
      action={kindOf(isVideo)}
      onConfirm={start}
      onClose={close}
    />
  ));
}

export const calls: UiFeature = {
  messageLine: { matches: message => invitationOf(message) !== undefined, Content: CallLine },
  headerActions,
  listPreview,
  ChatBar: JoinBar,
  Overlay,
  SettingsCard: RelaySwitch,
  OperatorRow: lazy(async () => (await import('./operator-row')).TestCallsRow),
  defersReading(parley) {
    const session = liveSession(parley);
    const isChatCovered = session !== undefined && session !== minimized.value;
    // Reading an invitation would cancel the push to the user's other devices.
    const incoming = parley.features.calls.incoming.value;
    return isChatCovered || (incoming !== undefined && showsChat(incoming.chat.id));
  },
  defersUpdate: parley => liveSession(parley) !== undefined,
};
