import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Chat, Draft, Message, Person } from '../../../../model';
import { ErrorMessage } from '../../../components/action';
import { Button, IconButton } from '../../../components/button';
import { Icon } from '../../../components/icon';
import { lazy } from '../../../components/lazy';
import { useParley } from '../../../shared/context';
import { focusComposer, isComposerFocused, selectLastMessage } from '../../../shared/focus';
import { isJoinLost, isOutside, isReplaced } from '../../../shared/membership';
import { nameOf } from '../../../shared/person';
import { go } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { hasMouse } from '../../../shared/viewport';
import { EmojiButton } from '../../../widgets/emoji/pick-emoji';
import { returnCaption, useCancelledCaptions } from '../../../widgets/files/cancel-upload';
import { DropTarget } from '../../../widgets/files/drop-target';
import { useRecording } from '../../../widgets/files/media/use-recording';
import { useFiles } from '../../../widgets/files/use-files';
import { currentOf } from '../../../widgets/messages/current';
import { QuoteOf } from '../../../widgets/messages/quote';
import { whyReadOnly } from '../../../widgets/messages/read-only';
import { replyTarget } from '../../../widgets/messages/reply-target';
import { triesToMentionAll } from '../../../widgets/text/completion';
import { joined, NOTHING } from '../../../widgets/text/written';
import { AttachButton } from './attach-button';
import { CompletionList, MentionMarks } from './completion-list';
import { EditBar, editLastMessage, isEditing, stopEditing, useEditing } from './editing';
import { useShared } from './shared-content';
import { useSendQueue } from './use-send-queue';
import { useWriting } from './use-writing';

const Attachments = lazy(async () => (await import('../../../widgets/files/attachments')).Attachments);

/**
 * The composer auto-sizes to an invisible copy of its text. This many characters reach its maximum height at any width.
 */
const COPIED_LENGTH = 1_500;

interface Props {
  chat: Chat;
  onSend: () => void;
}

export function Composer({ chat, onSend }: Props): JSX.Element | null {
  const parley = useParley();
  const conversation = chat.conversation.value;
  if (parley.me.value?.lockOut === 'waiting') return <p class="read-only centered quiet">{t('lost.waiting')}</p>;
  const reason = isReplaced(parley) ? 'replaced' : isOutside(parley) ? 'outside' : whyReadOnly(conversation);
  // The notice about the peer's new account is shown instead.
  if (reason === 'peerOutside' && conversation.newAccount) return null;
  if (!reason) return <Form chat={chat} onSend={onSend} />;
  if (reason === 'outside' && isJoinLost(parley)) return <p class="read-only centered quiet">{t('problem.lost')}</p>;
  return (
    <p class="read-only centered quiet">
      {reason === 'peerOutside' ? cannotReach(conversation.peer!) : t(`composer.${reason}`)}{' '}
      {reason === 'restarted' && (
        <Button look="link" onClick={() => go({ at: 'chat', chat: conversation.restart!.to })}>
          {t('restart.open')}
        </Button>
      )}
      {reason === 'blocked' && (
        <Button look="link" onClick={() => void parley.people.unblock(conversation.peer!.address)}>
          {t('details.unblock')}
        </Button>
      )}
    </p>
  );
}

/**
 * Explains why a peer is unreachable. Only one with a name is said to have left, since others may never have joined.
 */
const cannotReach = (peer: Person): string =>
  peer.name ? t('composer.peerLeft', { name: nameOf(peer) }) : t('composer.peerOutside');

function Form({ chat, onSend }: Props): JSX.Element {
  const parley = useParley();
  const writing = useWriting(
    chat,
    draft => isEditing(chat) || chat.saveDraft(draft),
    // Editing sends no typing indicator, since no new message would clear it.
    () => isEditing(chat) || chat.typed(),
  );
  const editing = useEditing(chat, writing);
  const edited = editing.message;
  const { written, write } = writing;
  const { text } = written;
  const files = useFiles(chat.id);
  const answered =
    !edited && replyTarget.value?.chat === chat.id ? currentOf(chat, replyTarget.value.message) : undefined;
  const addFiles: typeof files.add = chosen => (edited ? undefined : files.add(chosen));
  usePastedFiles(addFiles);
  useShared(chat.id, shared => {
    editing.changeDraft(draft => joined([draft, { text: shared.text, mentions: [] }]));
    files.add(shared.files);
  });
  // Shows what is typed in another tab, so that this one does not overwrite it unseen.
  useEffect(() => chat.draft.subscribe(draft => editing.changeDraft(() => draft)), []);
  useCancelledCaptions(chat.id, texts => editing.changeDraft(draft => joined([...texts, draft])));
  const excess = chat.excess(text);
  const isEmpty = !text.trim() && (edited ? !editing.hasFile : files.attached.length === 0);
  const canSend = !isEmpty && excess === 0;
  const enterSends = hasMouse && parley.settings.value.enterSends;
  useEffect(() => {
    // Leaves the focus on a message that the user has jumped to.
    if (hasMouse && !document.activeElement?.closest('.message')) focusComposer();
  }, []);

  const { problem, add } = useSendQueue(chat, unsent => {
    // Prepend the unsent texts to the draft, since the user may have kept typing.
    editing.changeDraft(draft => joined([...unsent.texts, draft]));
    files.putBack(unsent.files);
  });
  const failure = editing.problem ?? problem ?? files.problem;
  /** Sends a message with files, so that later texts need not wait for a video's compression. */
  const sendWithFiles = async (): Promise<void> => {
    const taken = files.take(() => returnCaption(chat.id, written));
    if (taken.isSlow) await taken.files;
    add(written, answered?.id, taken.files);
  };
  const send = (): void => {
    if (!canSend) return;
    if (edited) return editing.save();
    void sendWithFiles();
    write(NOTHING);
    replyTarget.value = null;
    onSend();
  };
  const recording = useRecording(isEmpty && !edited, voice => {
    add(NOTHING, answered?.id, Promise.resolve([voice]));
    replyTarget.value = null;
    onSend();
  });
  const sendAttached = async (attached: Draft): Promise<void> => {
    await chat.send({ ...attached, ...(answered && { replyTo: answered.id }) });
    replyTarget.value = null;
    onSend();
  };
  const press = (event: KeyboardEvent): void => {
    if (writing.handleKey(event)) return;
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey;
    if (event.key === 'ArrowUp' && !text && !hasModifier && !edited) {
      event.preventDefault();
      if (event.shiftKey || answered || !editLastMessage(chat)) selectLastMessage();
    } else if (event.key === 'Escape' && edited) {
      event.stopPropagation();
      stopEditing(chat);
    } else if (event.key === 'Escape' && answered) {
      event.stopPropagation();
      replyTarget.value = null;
    } else if (event.key === 'Enter' && !event.isComposing) {
      const sends = event.ctrlKey || event.metaKey || (hasMouse && enterSends !== event.shiftKey);
      if (!sends) return;
      event.preventDefault();
      send();
    }
  };

  return (
    <form
      class="composer"
      onSubmit={event => {
        event.preventDefault();
        // Focus the composer, since the button is about to be disabled.
        if (event.submitter === document.activeElement) focusComposer();
        send();
      }}
    >
      <CompletionList writing={writing} />
      {answered && <ReplyBar message={answered} />}
      {edited && <EditBar chat={chat} message={edited} />}
      {!edited && files.attached.length + files.waiting.length > 0 && (
        <Attachments attached={files.attached} waiting={files.waiting} onRemove={files.remove} />
      )}
      <DropTarget onDrop={addFiles} />
      {recording.bar}
      <div class="composer-row">
        <AttachButton disabled={edited !== undefined} onFiles={files.add} onSend={sendAttached} />
        <div class="growing-field" data-text={text.slice(0, COPIED_LENGTH)}>
          <textarea
            id="composer"
            // Otherwise the browser writes the typed text to disk for session restore.
            autocomplete="off"
            dir={text ? 'auto' : undefined}
            aria-label={t('composer')}
            aria-describedby={answered || edited ? 'reply-bar' : undefined}
            placeholder={t('composer')}
            enterkeyhint={enterSends ? 'send' : 'enter'}
            rows={1}
            {...writing.attributes}
            onKeyDown={press}
          />
          {written.mentions.length > 0 && <MentionMarks written={written} />}
          <EmojiButton />
        </div>
        {/* A tap must not take the focus: a phone would close its keyboard. */}
        {recording.button ?? (
          <IconButton
            type="submit"
            icon={edited ? 'check' : 'send'}
            label={t(edited ? 'save' : 'composer.send')}
            look={canSend ? 'main' : 'soft'}
            disabled={!canSend}
            onMouseDown={event => event.preventDefault()}
          />
        )}
      </div>
      {recording.failure}
      <p class={`error-message ${excess > 0 ? 'alarm' : 'quiet'}`} role="status">
        {excess > 0
          ? t('problem.too_long', { count: excess })
          : !writing.completion && triesToMentionAll(chat, written) && t('mention.adminsOnly')}
      </p>
      {failure && <ErrorMessage of={failure} />}
    </form>
  );
}

/** Listens on the window, since a paste that has moved the focus to the composer keeps its original target. */
function usePastedFiles(onPaste: (files: FileList) => void): void {
  const latest = useRef(onPaste);
  latest.current = onPaste;
  useLayoutEffect(() => {
    const paste = (event: ClipboardEvent): void => {
      const pasted = event.clipboardData?.files;
      // If the clipboard also has text, as from a word processor, the file is only a picture of that text.
      if (!isComposerFocused() || !pasted?.length || event.clipboardData?.getData('text')) return;
      event.preventDefault();
      latest.current(pasted);
    };
    addEventListener('paste', paste);
    return () => removeEventListener('paste', paste);
  }, []);
}

function ReplyBar({ message }: { message: Message }): JSX.Element {
  const heading = message.own ? t('composer.replySelf') : t('composer.replyTo', { name: nameOf(message.author) });
  const cancel = (): void => {
    replyTarget.value = null;
    focusComposer();
  };
  return (
    <div class="reply-bar">
      <Icon name="reply" />
      <div id="reply-bar">
        <QuoteOf message={message} heading={heading} />
      </div>
      <IconButton icon="close" label={t('composer.cancelReply')} onClick={cancel} />
    </div>
  );
}
