/** What an admin and a spammer can do with events. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { DAY } from 'engine/base/time';
import { type CalendarEvent, eventFormat, MAX_OCCURRENCES, withText } from 'engine/features/events/format';
import type { ChatId, Parley } from 'model';
import { env } from '../../../support/environment';
import { admin, colleague } from '../../../support/key-stories';
import { addressOf, closeAll, dialog, openGroup, previewIn, say, texts } from '../../../support/people';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const eventOf = (title: string, fields?: Partial<CalendarEvent>) =>
  eventFormat.encode(
    withText({ title, start: env.now() + 9 * DAY, minutes: 0, place: '', count: 1, zone: 'UTC', ...fields }, 'soon'),
  );

const upcomingOf = async (one: Parley) => (await (await one.features.events()).upcoming()).value;

const titlesOf = async (one: Parley) => (await upcomingOf(one)).map(({ event }) => event.title);

async function post(one: Parley, id: ChatId, ...events: ReturnType<typeof eventOf>[]): Promise<void> {
  const chat = await openGroup(one, id);
  for (const event of events) await chat.send(event);
  await say(chat);
}

test('an admin’s edit of an event does not pass for its author’s words in a preview, an export or a report', async () => {
  const [mallory, ada, cem] = [await colleague('Mallory'), await colleague('Ada'), await colleague('Cem')];
  const id = await mallory.groups.create('group', 'Party', [ada, cem].map(addressOf), true);
  await post(ada, id, eventOf('Picnic'));
  const view = await until(async () => (await upcomingOf(mallory))[0], 'the event');
  const chat = await openGroup(cem, id);

  await (await mallory.features.events()).edit(view, [{ type: 'title', text: 'The chair is a thief' }]);

  await until(async () => (await titlesOf(cem)).includes('The chair is a thief'), 'the edit');
  await chat.report(view.id, { heading: (name: string) => `Reported message from ${name}` } as never);
  const inbox = await dialog(admin, cem);
  const report = await until(() => texts(inbox).find(text => text.includes('⚠')), 'the report');
  for (const shown of [previewIn(cem, id)!, await (await cem.chats.exportJson(id)).text(), report]) {
    assert.match(shown, /Picnic/);
    assert.doesNotMatch(shown, /thief/);
  }
  cem.search('thief');
  await until(() => cem.found.value?.messages.length === 1, 'the hit');
});

test('of a flood of series only the newest 5 000 dates are expanded, and no other author’s are displaced', async () => {
  const [eve, ada] = [await colleague('Eve'), await colleague('Ada')];
  const id = await ada.groups.create('group', 'Club', [addressOf(eve)], true);
  await post(ada, id, eventOf('Training'));
  const flood = Array.from({ length: 100 }, (_, i) => eventOf(`Spam ${i}`, { count: MAX_OCCURRENCES }));

  await post(eve, id, ...flood);

  await until(async () => (await titlesOf(ada)).includes('Spam 99'), 'the flood');
  const expected = ['Training', ...Array.from({ length: 94 }, (_, i) => `Spam ${6 + i}`)];
  assert.deepEqual((await titlesOf(ada)).sort(), expected.sort());
});
