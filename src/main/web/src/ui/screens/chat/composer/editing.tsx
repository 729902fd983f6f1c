/** Editing a message in the composer. The draft is put aside meanwhile. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Chat, ChatId, Message, Problem, Written } from '../../../../model';
import { useAction } from '../../../components/action';
import { IconButton } from '../../../components/button';
import { Icon } from '../../../components/icon';
import { focusComposer } from '../../../shared/focus';
import { t } from '../../../shared/texts';
import { currentOf } from '../../../widgets/messages/current';
import { QuoteOf } from '../../../widgets/messages/quote';
import { NOTHING, toDraft, writtenOf } from '../../../widgets/text/written';
import type { Writing } from './use-writing';

const editTarget = signal<{ readonly chat: ChatId; readonly message: Message } | null>(null);

export function startEditing(chat: Chat, message: Message): void {
  editTarget.value = { chat: chat.id, message };
  focusComposer();
}

export const isEditing = (chat: Chat): boolean => editTarget.peek()?.chat === chat.id;

export function stopEditing(chat: Chat): void {
  if (isEditing(chat)) editTarget.value = null;
}

/** Starts editing the user's last message. Returns false if none of the newest messages is editable. */
export function editLastMessage(chat: Chat): boolean {
  const last = !chat.later.peek() && chat.messages.peek().findLast(message => chat.can(message).edit);
  if (last) startEditing(chat, last);
  return Boolean(last);
}

const writtenIn = ({ content }: Message): Written => (content.type === 'text' ? writtenOf(content) : NOTHING);

const isSame = (a: Written, b: Written): boolean => JSON.stringify(a) === JSON.stringify(b);

interface Editing {
  /** The message being edited; undefined while the user writes a new one. */
  readonly message: Message | undefined;
  /** The message has a file, so its text may be empty. */
  readonly hasFile: boolean;
  readonly problem: Problem | null;
  save(): void;
  /** Changes the draft, even while an edit has stashed it. */
  changeDraft(change: (draft: Written) => Written): void;
}

export function useEditing(chat: Chat, { write, latest }: Writing): Editing {
  const target = editTarget.value?.chat === chat.id ? editTarget.value : undefined;
  const message = target && currentOf(chat, target.message);
  const draft = useRef<Written | undefined>(undefined);
  const saved = useRef(target);
  const { problem, run } = useAction();
  useLayoutEffect(() => {
    if (message) {
      draft.current ??= latest();
      write(writtenIn(message));
    } else if (draft.current) {
      // The message may have been deleted on another device, or have disappeared.
      stopEditing(chat);
      write(draft.current);
      draft.current = undefined;
    }
  }, [message && target]);
  useLayoutEffect(() => () => stopEditing(chat), []);

  const save = async (): Promise<void> => {
    saved.current = target;
    if (!isSame(latest(), writtenIn(message!))) await chat.edit(message!.id, toDraft(latest()));
    if (editTarget.peek() === target) stopEditing(chat);
  };
  const changeDraft: Editing['changeDraft'] = change => {
    if (draft.current) draft.current = change(draft.current);
    else {
      const changed = change(latest());
      if (!isSame(changed, latest())) write(changed);
    }
  };
  return {
    message,
    hasFile: message?.content.type === 'text' && message.content.files !== undefined,
    problem: saved.current === target ? problem : null,
    save: () => void run(save),
    changeDraft,
  };
}

export function EditBar({ chat, message }: { chat: Chat; message: Message }): JSX.Element {
  const cancel = (): void => {
    stopEditing(chat);
    focusComposer();
  };
  return (
    <div class="reply-bar">
      <Icon name="edit" />
      <div id="reply-bar">
        <QuoteOf message={message} heading={t('composer.editing')} />
      </div>
      <IconButton icon="close" label={t('composer.cancelEdit')} onClick={cancel} />
    </div>
  );
}
