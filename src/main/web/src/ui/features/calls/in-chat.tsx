/** What a chat shows of its calls. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Call } from '../../../engine/features/calls/api';
import { isActive } from '../../../engine/features/calls/call-state';
import { callFormat, type Invitation } from '../../../engine/features/calls/format';
import type { Chat, Conversation, Message, Parley } from '../../../model';
import { Button } from '../../components/button';
import { Icon } from '../../components/icon';
import { useParley } from '../../shared/context';
import { someNames } from '../../shared/descriptions';
import { reportUnexpected } from '../../shared/errors';
import { t } from '../../shared/texts';
import { clock } from '../../shared/time';
import { playLength } from '../../widgets/files/media/clock';
import { Name } from '../../widgets/people/person';
import { kindOf, liveSession, showCall, startCall } from './state';

export const invitationOf = ({ content }: Message): Invitation | undefined =>
  content.type === 'text' ? callFormat.decode(content) : undefined;

function describe(call: Call | undefined, isVideo: boolean, isOwn: boolean): string {
  if (call?.status === 'missed') return t(isOwn ? 'call.unanswered' : 'call.missed');
  if (call?.status === 'declined') return t('call.declined');
  const kind = kindOf(isVideo);
  return call?.status === 'ended' ? `${kind} (${playLength(call.durationMs / 1000)})` : kind;
}

/** Joining a call that the user is already in ends it in her other tab, or on her other device. */
const joinLabel = (call: Call): string => t(call.people.some(({ isMe }) => isMe) ? 'call.moveHere' : 'join');

export function CallLine({ chat, message }: { chat: Chat; message: Message }): JSX.Element | null {
  const parley = useParley();
  const { calls } = parley.features;
  const call = calls.callOf(chat.id, message);
  if (call?.status === 'merged') return null;
  const { own, author, time } = message;
  const { isVideo } = invitationOf(message)!;
  const mayCall = calls.mayCall(chat.conversation.value);
  const isOpen = call && isActive(call) && mayCall;
  const isMissed = call?.status === 'missed' && !own;
  const isJoined = isOpen && liveSession(parley)?.chat.value.id === chat.id;
  return (
    <p class={own ? 'call-line outgoing' : 'call-line'}>
      <span class={own || chat.conversation.value.peer ? 'visually-hidden' : undefined}>
        {own ? t('message.you') : <Name person={author} />}
      </span>
      <b class={isMissed ? 'alarm' : undefined}>
        <Icon name={isVideo ? 'video' : 'phone'} inline /> {describe(call, isVideo, own)}
      </b>
      <span>{clock(time)}</span>
      {isMissed && mayCall && call.chat.peer && (
        <Button look="link" onClick={() => startCall(parley, chat.id, isVideo)}>
          {t('call.callBack')}
        </Button>
      )}
      {isOpen && (
        <Button look="link" onClick={isJoined ? showCall : () => void calls.join(call, false)}>
          {isJoined ? t('call.return') : joinLabel(call)}
        </Button>
      )}
    </p>
  );
}

/** Offers the chat's call to a user who is not in it. Joining leaves the camera off. */
export function JoinBar({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  const { calls } = parley.features;
  useEffect(() => void calls.load(chat.id).catch(reportUnexpected), []);
  const call = calls.active.value.find(one => one.chat.id === chat.id);
  if (!call || liveSession(parley)?.chat.value.id === chat.id) return null;
  return (
    <div class="call-join" role="group" aria-label={t('call.ongoing')}>
      <Icon name={call.invitation.isVideo ? 'video' : 'phone'} />
      <p>
        <b>{t('call.ongoing')}</b>
        <small class="truncated">{someNames(call.people)}</small>
      </p>
      <Button look="main" compact onClick={() => void calls.join(call, false)}>
        {joinLabel(call)}
      </Button>
    </div>
  );
}

/** Shows in the chat list that a call is going on, or that the last message is a missed one. */
export function listPreview(parley: Parley, { id, last, draft }: Conversation): JSX.Element | undefined {
  const calls = parley.features.calls.recentIn(id);
  if (calls.some(({ status }) => status === 'ongoing'))
    return <span class="preview-text calm">📞 {t('call.ongoing')}</span>;
  const isMissed = calls.some(
    ({ status, message }) => status === 'missed' && !message.own && message.time === last?.time,
  );
  return isMissed && !draft ? <span class="preview-text alarm">📞 {t('call.missed')}</span> : undefined;
}
