/** A private network with an admin and a group for everyone. */
import type { Chat, Message, Parley } from 'model';
import { Node, privateNetwork } from './nodes.mjs';
import { openGroup, rowOf, texts } from './people';
import { changeKey, newcomer } from './private-network';
import { until } from './wait.mjs';

export const [first] = await privateNetwork(new Node('first'));
export const node: string = first.url;

export const ada = await newcomer('Ada', { url: first.firstLink });
await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
export const admin = await ada.admin();
export const general = await ada.listed.create('group', 'Everyone', true);
await ada.listed.setForEveryone(general, true);

export async function inGeneral(one: Parley): Promise<Chat> {
  const chat = await openGroup(one, general);
  await until(() => rowOf(one, general)?.role && chat.members.value.some(({ person }) => person.isMe), 'the join');
  return chat;
}

export const member = async (name: string): Promise<Parley> => newcomer(name, await ada.links.forNetwork());

export async function messageIn(chat: Chat, text: string): Promise<Message> {
  await until(() => texts(chat).includes(text), text);
  return chat.messages.value[texts(chat).indexOf(text)]!;
}

export const gone = (chat: Chat, text: string) => until(() => !texts(chat).includes(text), `the deletion of ${text}`);

export const lockOutAndReturn = (one: Parley): Promise<void> => changeKey(one, ada);
