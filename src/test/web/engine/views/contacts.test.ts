import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import type { Parley } from 'model';
import {
  addressOf,
  afterLongAbsence,
  arrivalsAt,
  closeAll,
  closeTabs,
  dialog,
  openGroup,
  person,
  previewIn,
  restored,
  rowOf,
  say,
} from '../../support/people';
import { eventually, until } from '../../support/wait.mjs';

after(closeAll);

const names = (one: Parley): string => one.contacts.value.map(({ name }) => name).join();
const isListed = (one: Parley, id: string): boolean => one.conversations.value.some(chat => chat.id === id);
const isRequest = (one: Parley, id: string): boolean => one.requests.value.some(chat => chat.id === id);

/** Ada has made a group with Ben. Eve is a stranger. */
async function crew() {
  const [ada, ben, eve] = await Promise.all([person('Ada'), person('Ben'), person('Eve')]);
  const group = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
  return { ada, ben, eve, group };
}

describe('fellow members', () => {
  test('are contacts with names, and are found by the search', async () => {
    const { ada, ben, eve, group } = await crew();
    await ada.groups.add(group, [addressOf(eve)]);
    await until(() => names(ada) === 'Ben,Eve', 'the names');
    ada.search('be');
    assert.deepEqual(
      ada.found.value!.people.map(({ name }) => name),
      ['Ben'],
    );
    assert.deepEqual(
      ada.people.commonGroups(addressOf(ben)).map(({ id }) => id),
      [group],
    );

    await dialog(ada, ben);
    ada.search('be');
    assert.deepEqual([ada.found.value!.conversations.length, ada.found.value!.people], [1, []]);
    await ada.groups.remove(group, addressOf(eve));
    assert.equal(names(ada), 'Ben');
    await ada.people.block(addressOf(ben));
    assert.equal(names(ada), '');
  });

  test('write without a request on every device, and get no read receipt until the chat is opened', async () => {
    const { ada, ben } = await crew();
    const arrivals = arrivalsAt(ada);
    const atBen = await dialog(ben, ada);
    await say(atBen, 'Hello');
    await until(() => arrivals.value.length === 1, 'the arrival');
    await eventually(() => assert.deepEqual([isListed(ada, atBen.id), rowOf(ada, atBen.id)!.unread], [true, 1]));

    ada.chats.markRead(atBen.id);
    const device = await restored(ada);
    await until(() => isListed(device, atBen.id), 'the dialog on a new device');
    await eventually(() => assert.equal(rowOf(device, atBen.id)!.unread, 1));
    assert.equal(atBen.messages.value[0]!.delivery!.state, 'sent');

    await ada.open(atBen.id);
    await until(() => atBen.messages.value[0]!.delivery!.state === 'read', 'the read receipt');
  });

  test('are strangers before the group is accepted, and after the user has left it', async () => {
    const { ada, ben, group } = await crew();
    const atAda = await dialog(ada, ben);
    await say(atAda, 'Hello');
    await until(() => isRequest(ben, atAda.id) && isRequest(ben, group), 'the requests');
    await ben.open(group);
    assert.equal(names(ben), '');

    await ben.people.accept(group);
    await until(() => isListed(ben, atAda.id), 'the dialog in the list');
    await ben.groups.leave(group);
    assert.ok(isRequest(ben, atAda.id));
  });

  test('can add the user to a group, whose members stay strangers until the user opens it', async () => {
    const { ada, ben, eve } = await crew();
    const second = await ben.groups.create('group', 'Second', [addressOf(ada), addressOf(eve)]);
    const third = await eve.groups.create('group', 'Third', [addressOf(ada)]);
    await until(() => isListed(ada, second) && isRequest(ada, third) && names(ada) === 'Ben', 'the groups');

    const device = await restored(ada);
    await until(() => isListed(device, second) && isRequest(device, third), 'the same on a new device');

    await ada.open(second);
    for (const one of [ada, device]) await until(() => isListed(one, third) && names(one) === 'Ben,Eve', 'Eve');
  });

  test('do not include the readers of a channel, and stay blocked', async () => {
    const { ada, ben, eve } = await crew();
    await ada.groups.create('channel', 'News', [addressOf(eve)]);
    await ada.people.block(addressOf(ben));
    const arrivals = arrivalsAt(ada);
    const [atBen, atEve] = [await dialog(ben, ada), await dialog(eve, ada)];

    await say(atBen, 'Hello');
    await say(atEve, 'Hello');

    await until(() => isRequest(ada, atEve.id), 'the request');
    assert.deepEqual([rowOf(ada, atBen.id), arrivals.value, ada.contacts.value], [undefined, [], []]);
  });

  test('are strangers again if the user was removed during a long absence', async () => {
    const { ada, ben, group } = await crew();
    await say(await openGroup(ben, group), 'Hello');
    await until(() => names(ben) === 'Ada', 'the contact');
    const address = addressOf(ben);
    await closeTabs(ben);
    await ada.groups.remove(group, address);

    const again = await afterLongAbsence(ben);

    await eventually(() => assert.deepEqual([rowOf(again, group)!.role, again.contacts.value], [undefined, []]));
  });

  test('are strangers if a blocked person adds the user again, until the user accepts again', async () => {
    const { ada, ben, eve, group } = await crew();
    await say(await openGroup(ben, group), 'Hello');
    await ben.people.accept(group);
    ben.close();
    await ben.groups.leave(group);
    await ben.people.block(addressOf(ada));
    await ben.chats.delete(group).commit();

    await ada.groups.add(group, [addressOf(ben), addressOf(eve)]);
    const atEve = await dialog(eve, ben);
    await say(atEve, 'Hello');

    await until(() => rowOf(ben, atEve.id)?.last, 'the dialog');
    const stateAt = (one: Parley) => [isListed(one, group), isRequest(one, atEve.id), names(one)];
    await eventually(() => assert.deepEqual([ben.hidden.value.length, ...stateAt(ben)], [1, false, true, '']));
    const device = await restored(ben);
    await until(() => rowOf(device, atEve.id)?.last, 'the list on a new device');
    await eventually(() => assert.deepEqual(stateAt(device), [false, true, '']));
    await closeTabs(ben);
    const again = await afterLongAbsence(ben);
    await eventually(() => assert.deepEqual(stateAt(again), [false, true, '']));

    await again.people.accept(group);
    await until(() => isListed(device, group) && isListed(device, atEve.id), 'that both devices have accepted');
  });

  test('can add the user again without a request, whoever changes the role then', async () => {
    const { ada, ben, eve, group } = await crew();
    await ada.groups.add(group, [addressOf(eve)], 'admin');
    await dialog(ben, ada);
    await openGroup(ben, group);
    ben.close();
    await ben.groups.leave(group);

    await ada.groups.add(group, [addressOf(ben)]);
    await openGroup(eve, group);
    await eve.groups.setRole(group, addressOf(ben), 'admin');

    await until(() => rowOf(ben, group)?.role === 'admin', 'the new role');
    await eventually(() => assert.ok(isListed(ben, group)));
    await ben.open(group);
    const device = await restored(ben);
    await until(() => isListed(device, group), 'the group on a new device');
  });

  test('see in the list who has added them', async () => {
    const { ada, ben, group } = await crew();
    await until(() => rowOf(ben, group)?.last?.author.name === 'Ada', 'the name');

    const { content } = rowOf(ben, group)!.last!;
    assert.deepEqual(content.type === 'member' && [content.change, content.whom?.address], ['added', addressOf(ben)]);
    await eventually(() => assert.deepEqual(rowOf(ada, group)!.last!.content, { type: 'member', change: 'created' }));
  });

  test('are not computed again for a new message', async () => {
    const { ada, ben, eve, group } = await crew();
    await until(() => names(ada) === 'Ben', 'the name');
    const before = ada.contacts.value;

    await say(await openGroup(ben, group), 'Hello');
    await say(await dialog(eve, ada), 'Hello');

    await until(() => previewIn(ada, group) === 'Hello' && ada.requests.value[0]?.last, 'the messages');
    assert.equal(ada.contacts.value, before);
  });
});
