/** What people do with events. Each action returns false if the device does not offer it now. */
import { DAY } from 'engine/base/time';
import { eventFormat, MAX_OTHERS, withText } from 'engine/features/events/format';
import type { Device } from './device';
import { enterInPage } from './page-actions';
import type { Room, Text } from './record';
import { actionIn, attempt, messageIn, recordText } from './user-actions';

const WEEKS = 30;
const WHEN = 'every week';
/** All actions concern the last date, which lies ahead for as long as the event is unfinished. */
const LAST_DATE = { index: WEEKS - 1, andFollowing: false };

export async function planEvent(device: Device, room: Room, name: string): Promise<boolean> {
  const opened = await enterInPage(device, room);
  if (!opened) return false;
  const start = Math.floor(device.world.clock.now() / DAY + 3) * DAY;
  const event = withText({ title: name, start, minutes: 90, place: '', count: WEEKS, zone: 'UTC' }, WHEN);
  const text = recordText(device, room, opened.chat, { name, words: event.text, isEvent: true });
  await attempt(text, `plans the event ${name} in ${room.name}`, { room, text }, () =>
    opened.view.send(eventFormat.encode(event)),
  );
  return true;
}

/** Opens the details of an event. */
async function openEvent(device: Device, event: Text) {
  const { app } = device;
  const opened = await enterInPage(device, event.room);
  const message = messageIn(opened?.chat, event);
  const events = opened && message && (await app.finish(opened.parley.features.events()));
  const view = events && (await app.finish(events.watch(event.room.id, message.id)))?.value;
  return view && { chat: opened.chat, events, view, last: view.occurrences[LAST_DATE.index]! };
}

/** The notice is a text of its own. */
export async function cancelEvent(device: Device, event: Text, name: string): Promise<boolean> {
  const { room } = event;
  const opened = await openEvent(device, event);
  if (!opened?.view.isOrganizer) return false;
  const notice = recordText(device, room, opened.chat, { name, words: name });
  event.cancellations.push(notice);
  await attempt(notice, `cancels ${event.name} with the notice ${name}`, { room }, () =>
    opened.events.change(opened.view, [{ type: 'cancel', isCancelled: true, ...LAST_DATE }], name),
  );
  return true;
}

export async function editTitle(device: Device, text: Text): Promise<boolean> {
  const opened = await openEvent(device, text);
  if (!opened?.view.isOrganizer) return false;
  const { chat, events, view } = opened;
  const title = `${text.name} edit ${text.titles.length + 1}`;
  const edit = {
    ...actionIn(device, text.room, chat),
    value: withText({ ...view.event, title }, WHEN).text,
    replaces: view.event.text,
  };
  text.titles.push(edit);
  await attempt(edit, `renames the event to "${title}"`, { room: text.room, text }, () =>
    events.edit(view, [{ type: 'title', text: title }]),
  );
  return true;
}

/** Answers for a child, whose name no other answer has. */
export async function answerEvent(device: Device, text: Text): Promise<boolean> {
  const opened = await openEvent(device, text);
  if (!opened?.view.mayAnswer || text.answers.length === MAX_OTHERS) return false;
  const { chat, events, view, last } = opened;
  const value = `child ${text.answers.length + 1}`;
  const answer = { ...actionIn(device, text.room, chat), value, replaces: '' };
  text.answers.push(answer);
  await attempt(answer, `answers ${text.name} for ${value}`, { room: text.room, text }, () =>
    events.setParty(view, [...last.ownChoices.keys(), value]).then(() => events.answer(view, last, 'yes', value)),
  );
  return true;
}
