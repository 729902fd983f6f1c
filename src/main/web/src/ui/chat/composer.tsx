import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Chat, Conversation } from '../../model';
import { replyTarget } from './reply-target';
import { ErrorMessage } from '../shared/action';
import { useParley } from '../shared/context';
import { focusComposer, focusLastMessage } from '../shared/focus';
import { hasMouse } from '../shared/viewport';
import { Icon } from '../components/icon';
import { lazy } from '../shared/lazy';
import { nameOf, titleOf } from '../shared/person';
import { t } from '../shared/texts';
import { useFiles } from '../files/use-files';
import { useSendQueue } from './use-send-queue';
import { line } from '../shared/descriptions';

const Attachments = lazy(async () => (await import('../files/attachments')).Attachments);

const MOST_LINES = 8;

/** Why the user cannot write here; null if writing is allowed. */
function closed({ kind, role }: Conversation): string | null {
  if (kind === 'dialog') return null;
  if (!role) return t('problem.not_member');
  return kind === 'channel' && role !== 'admin' ? t('problem.not_admin') : null;
}

export function Composer({ chat }: { chat: Chat }): JSX.Element {
  const conversation = chat.conversation.value;
  const reason = closed(conversation);
  return reason ? <p class="composer quiet">{reason}</p> : <Field chat={chat} conversation={conversation} />;
}

function Field({ chat, conversation }: { chat: Chat; conversation: Conversation }): JSX.Element {
  const parley = useParley();
  const [text, setText] = useState(conversation.draft);
  const typed = useRef(text);
  const files = useFiles();
  const answered = replyTarget.value?.chat === chat.id ? replyTarget.value.message : null;
  const excess = chat.excess(text);
  const isEmpty = !text.trim() && files.files.length === 0 && !files.busy;
  const enterSends = hasMouse && parley.settings.value.enterSends;
  useEffect(() => {
    // Leaves the focus on a message that the user has jumped to.
    if (hasMouse && !document.activeElement?.closest('.message')) focusComposer();
  }, []);

  const write = (next: string): void => {
    setText((typed.current = next));
    chat.saveDraft(next);
  };
  const { problem, add } = useSendQueue(chat, unsent => {
    // The user may have typed on in the meantime.
    write([...unsent.texts, typed.current].filter(Boolean).join('\n'));
    files.putBack(unsent.files);
  });
  const send = (): void => {
    if (isEmpty || excess > 0) return;
    add(text, answered?.id, files.take());
    write('');
    replyTarget.value = null;
  };
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'ArrowUp' && !text) {
      event.preventDefault();
      focusLastMessage();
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

  const label = t(conversation.kind === 'dialog' ? 'writeTo' : 'writeIn', { name: titleOf(conversation) });
  return (
    <form
      class="composer"
      onSubmit={event => {
        event.preventDefault();
        // The button is about to be disabled, and would lose the focus.
        if (event.submitter === document.activeElement) focusComposer();
        send();
      }}
    >
      {answered && (
        <p class="answered small">
          <Icon name="reply" />
          <span>
            <b>{answered.own ? t('you') : nameOf(answered.author)}</b>{' '}
            <bdi class="quiet">{line(answered.content, nameOf(answered.author), answered.own)}</bdi>
          </span>
          <button
            type="button"
            class="bare square"
            aria-label={t('reply.cancel')}
            onClick={() => (replyTarget.value = null)}
          >
            <Icon name="close" />
          </button>
        </p>
      )}
      {files.files.length > 0 && <Attachments files={files.files} onRemove={files.remove} />}
      <label class="attach square" title={t('file.attach')}>
        <input
          type="file"
          multiple
          aria-label={t('file.attach')}
          onChange={({ currentTarget }) => {
            files.add(currentTarget.files);
            currentTarget.value = '';
          }}
        />
        <Icon name="attach" />
      </label>
      <textarea
        id="composer"
        dir="auto"
        aria-label={label}
        placeholder={label}
        enterkeyhint={enterSends ? 'send' : 'enter'}
        rows={Math.min(MOST_LINES, text.split('\n').length)}
        value={text}
        onInput={event => write(event.currentTarget.value)}
        onKeyDown={press}
        onPaste={event => {
          const pasted = event.clipboardData?.files;
          // If the clipboard also has text, as from a word processor, the file is only a picture of that text.
          if (!pasted?.length || event.clipboardData?.getData('text')) return;
          event.preventDefault();
          files.add(pasted);
        }}
      />
      {/* A tap must not take the focus: a phone would close its keyboard. */}
      <button class="main" disabled={isEmpty || excess > 0} onMouseDown={event => event.preventDefault()}>
        {t('send')}
      </button>
      {excess > 0 && (
        <p class="alarm small" role="status">
          {t('problem.too_long', { count: excess })}
        </p>
      )}
      {(problem ?? files.problem) && <ErrorMessage of={problem ?? files.problem} />}
    </form>
  );
}
