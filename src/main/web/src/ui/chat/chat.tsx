import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Chat, Conversation } from '../../model';
import { Composer } from './composer';
import { useParley } from '../shared/context';
import { FlagOf } from '../components/flag';
import { hasMouse } from '../shared/viewport';
import { Icon } from '../components/icon';
import { lazy } from '../shared/lazy';
import { Log } from './log';
import { flagOf, nameOf, TitleOf, titleOf } from '../shared/person';
import { back, go } from '../shared/route';
import { t } from '../shared/texts';
import { encryption } from '../shared/descriptions';

const KeyRequestPrompt = lazy(async () => (await import('../details/earlier-keys')).KeyRequestPrompt);

const ChatSearch = lazy(async () => (await import('../search/chat-search')).ChatSearch);

/** The conversation that is open. */
export function ChatPane({ chat }: { chat: Chat }): JSX.Element {
  const conversation = chat.conversation.value;
  const [asking] = chat.asking.value;
  const [finding, setFinding] = useState('');
  return (
    <section class="chat" aria-label={titleOf(conversation)}>
      <Head chat={chat} conversation={conversation} onFind={() => setFinding(finding ? '' : chat.id)} />
      {finding === chat.id ? (
        <ChatSearch key={chat.id} chat={chat} onClose={() => setFinding('')} />
      ) : (
        <>
          <Log key={chat.id} chat={chat} />
          <ContactRequest chat={chat} />
          {asking && <KeyRequestPrompt key={asking.address} chat={chat} person={asking} />}
          <Composer key={chat.id} chat={chat} />
        </>
      )}
    </section>
  );
}

function Head({
  chat,
  conversation,
  onFind,
}: {
  chat: Chat;
  conversation: Conversation;
  onFind: () => void;
}): JSX.Element {
  const { text, warns } = encryption(conversation);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (!hasMouse) heading.current?.focus();
  }, [chat.id]);
  const details = (): void => go({ at: 'details', chat: chat.id });
  return (
    <header class="head">
      <button type="button" class="bare square narrow" aria-label={t('back')} onClick={back}>
        <Icon name="back" />
      </button>
      <FlagOf address={flagOf(conversation)} shape={conversation.kind} />
      <div class="who">
        <h1 ref={heading} tabIndex={-1}>
          <TitleOf chat={conversation} />
        </h1>
        <p class={warns ? 'small alarm' : 'small quiet'}>
          {warns || conversation.peer ? text : size(chat, conversation)}
        </p>
      </div>
      <button type="button" class="bare square" aria-label={t('findHere')} title={t('findHere')} onClick={onFind}>
        <Icon name="search" />
      </button>
      <button type="button" class="bare square" aria-label={t('details')} title={t('details')} onClick={details}>
        <Icon name="more" />
      </button>
    </header>
  );
}

function size(chat: Chat, { kind, encryption: now }: Conversation): string {
  const count = chat.members.value.length;
  if (kind === 'channel') return t('channel.subtitle', { count });
  return t(now.state === 'encrypted' ? 'group.subtitle' : 'members', { count });
}

/** Asks whether to accept or block a new contact. The sender gets no read receipt until the user accepts. */
function ContactRequest({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  const isHidden = parley.hidden.value.some(other => other.id === chat.id);
  if (!isHidden && !parley.requests.value.some(other => other.id === chat.id)) return null;
  const { peer } = chat.conversation.value;
  const me = parley.me.value?.address;
  const who = peer ?? chat.members.value.find(member => member.person.address === me)?.addedBy;
  const block = async (): Promise<void> => {
    if (who) await parley.people.block(who.address);
    back();
  };
  return (
    <div class="stranger notice">
      <p>{who && t(peer ? 'stranger' : isHidden ? 'stranger.blocked' : 'stranger.group', { name: nameOf(who) })}</p>
      <button type="button" class="main" onClick={() => void parley.people.accept(chat.id)}>
        {t('accept')}
      </button>
      {!isHidden && (
        <button type="button" class="danger" onClick={() => void block()}>
          {t('block')}
        </button>
      )}
    </div>
  );
}
