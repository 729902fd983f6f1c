import { type MessageId, Refusal } from '../../../model';
import { encodePins, MAX_PINS } from '../../protocol/group-info';
import { GroupWriter } from '../../sync/group-writer';
import { problemOf } from '../../sync/node/problems';
import type { ChatContext } from '../feature';

/** Pins or unpins a message. Also drops the pins of messages that are gone, which nobody could see or unpin. */
export async function setPin(context: ChatContext, target: MessageId, isPinned: boolean): Promise<void> {
  const { id: chat, session, groups } = context;
  const { message } = (await context.find(target)) ?? {};
  if (!message) return;
  if (!('author' in message)) throw new Refusal({ code: 'refused', detail: 'not sent yet' });
  const { id, ts, attempts = [] } = message;
  const { db, tables } = session.store;
  const dropped = new Set([id, ...attempts]);
  for (const pin of (await groups.state(chat))?.pins ?? []) {
    // `find` would scan the whole chat for a message that is not stored.
    const pinned = (await db.message(tables.chat.requiredNumber(chat), pin.id)) && (await context.find(pin.id));
    if (pinned && pinned.view.state !== 'shown') dropped.add(pin.id);
  }
  try {
    await new GroupWriter(session, groups).configure(chat, ({ pins }) => {
      const others = pins.filter(pin => !dropped.has(pin.id));
      return { pins: encodePins(isPinned ? [{ id, ts }, ...others].slice(0, MAX_PINS) : others) };
    });
  } catch (e) {
    throw new Refusal(problemOf(session.env, e));
  }
}
