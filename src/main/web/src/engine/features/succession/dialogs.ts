/** Creates the dialogs that continue those of replaced keys. */
import type { Address, ChatId } from '../../../model';
import { dialogId } from '../../protocol/records';
import type { Edit } from '../../store/database';
import type { Chat } from '../../store/documents';
import { newChat } from '../../sync/chats';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';
import type { Successors } from './successors';

/** Copies the user's chat settings from an old dialog to the one that continues it. */
const continuing = (chat: Chat, old: Chat): Chat => ({
  ...chat,
  accepted: chat.accepted || old.accepted,
  muted: chat.muted || old.muted,
  pinned: chat.pinned ?? old.pinned,
  timers: chat.timers ?? old.timers,
  ...(old.refused && { refused: old.refused }),
  ...(!chat.draft && { draft: old.draft, draftMentions: old.draftMentions }),
  ...(!chat.last && {
    time: old.time,
    archived: old.archived,
    archivedUpTo: old.archivedUpTo,
    unlisted: old.unlisted,
    deleted: chat.deleted ?? old.deleted,
  }),
});

export async function continueDialogs(session: Pick<Session, 'store' | 'env'>, successors: Successors): Promise<void> {
  const { chat } = session.store.tables;
  const edits = new Map<ChatId, Edit<'chat'>>();
  // Of several earlier dialogs, the newest one decides.
  for (const [old, { id, peer }] of successors.continuations.peek())
    edits.set(
      id,
      known => known ?? continuing(newChat(id, { kind: 'dm', peer }, session.env.now()), chat.peekRequired(old)),
    );
  await chat.changeAll(edits);
}

/** Accepts that `next` is the new key of a person. Returns the dialog with it. */
export async function acceptSuccessor(session: Session, people: People, old: Address, next: Address): Promise<ChatId> {
  const { chat } = session.store.tables;
  const id = dialogId(session.self, next);
  const before = chat.at(dialogId(session.self, old)).peek();
  await chat.change(id, (known = newChat(id, { kind: 'dm', peer: next }, session.env.now())) => ({
    ...(before ? continuing(known, before) : known),
    accepted: true,
    unlisted: false,
  }));
  const { nickname } = session.store.tables.person.at(old).peek() ?? {};
  await people.change(next, person => ({ ...person, nickname: person.nickname ?? nickname }));
  await people.change(old, person => ({ ...person, continuedAs: next }));
  return id;
}
