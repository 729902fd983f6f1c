/** Asks each node directly. It serves a chat only to its members, has every text, and has none that must be gone. */
import { HOUR } from 'engine/base/time';
import { TEXT } from 'engine/protocol/content';
import { pathOf, timeOf } from 'engine/protocol/records';
import type { WireMessage } from 'engine/protocol/wire';
import { type Api, ApiError } from 'engine/sync/node/api';
import type { Node } from '../nodes.mjs';
import type { Guarantees } from './guarantees';
import { isKeyOf, type Key, keysOf, type Person, type Room, type Text } from './record';
import type { Finding } from './verdict';
import type { World } from './world';

/** Whether a node answers a request with anything but a refusal. */
const isServed = (response: Promise<unknown>): Promise<boolean> =>
  response.then(
    () => true,
    error => (error instanceof ApiError && error.status < 500 ? false : Promise.reject(error)),
  );

async function allMessages(api: Api, path: string): Promise<WireMessage[]> {
  const all: WireMessage[] = [];
  let page: { messages: WireMessage[]; next?: string } | undefined;
  do {
    page = await api.get(`${path}/messages?limit=500${page ? `&after=${page.next}` : ''}`);
    all.push(...page!.messages);
  } while (page!.next);
  return all;
}

export class NodeOracle {
  readonly findings: Finding[] = [];

  /** @param members who is in the chat now, and in the network */
  constructor(
    private readonly world: World,
    private readonly node: Node,
    private readonly room: Room,
    private readonly members: ReadonlySet<Person>,
    private readonly guarantees: Guarantees,
  ) {}

  private find(kind: Finding['kind'], what: string, text?: Text): void {
    this.findings.push({ kind, node: this.node, room: this.room, text, what });
  }

  async check(texts: readonly Text[]): Promise<void> {
    const { world, node, room, members } = this;
    if (room.admin)
      for (const person of world.record.people)
        for (const key of keysOf(person))
          if (key !== person || !members.has(person)) await this.checkRefusal(key, person);

    const [reader] = members;
    if (!reader) return;
    const peer = [...(room.members.get(0) ?? [])].find(one => one !== reader)?.address;
    const path = pathOf(room.admin ? { id: room.id, kind: 'group' } : { id: room.id, kind: 'dm', peer });
    const listing = allMessages(await world.apiOf(reader, node), path);
    if (!(await isServed(listing))) return this.find('lost', `it refuses ${reader.name}, who is a member`);
    const listed = await listing;
    for (const { msg_id, until = Infinity } of listed)
      if (until + HOUR < world.servers.expiredAt) this.find('leaked', `it lists ${msg_id}, which has expired`);
    for (const text of texts) this.checkText(text, listed, reader);
  }

  private async checkRefusal(key: Key, { name }: Person): Promise<void> {
    const api = await this.world.apiOf(key, this.node);
    const { id } = this.room;
    for (const list of ['messages', `messages?to=${key.address}`, 'ops', 'members'])
      if (await isServed(api.get(`/groups/${id}/${list}`))) this.find('leaked', `it serves ${list} to ${name}`);
    const hasChat = ({ conversations }: { conversations: { chat_id: string }[] }) => {
      if (conversations.some(({ chat_id }) => chat_id === id)) this.find('leaked', `it lists the chat for ${name}`);
    };
    await isServed(api.get<never>('/conversations').then(hasChat));
  }

  private checkText(text: Text, listed: readonly WireMessage[], reader: Person): void {
    const { guarantees, world } = this;
    const author = text.device.person;
    const records = world.corpus.recordsOf(text);
    const kept = records.filter(({ wire }) => listed.some(({ msg_id }) => msg_id === wire.msg_id));
    if (text.deletes.length === 0) {
      const isAttempt = ({ author: key, hlc }: WireMessage) => isKeyOf(author, key) && text.timestamps.has(timeOf(hlc));
      const isListed = kept.some(({ content }) => content?.type === TEXT) || listed.some(isAttempt);
      if (!isListed && !text.keptBy && !guarantees.exemption(text, reader))
        this.find('lost', `it lacks ${text.name}`, text);
    }
    // A delete or a purge names only the records that its device knows, and nodes erase only for the same key.
    const hasOneAttempt = records.filter(({ content }) => content?.type === TEXT).length === 1;
    for (const deletion of text.deletes.filter(one => !guarantees.exemptionOfChange(one, text, reader))) {
      const isByAuthor = deletion.device.person === author && author.formerKeys.length === 0;
      const due = deletion.isPurge
        ? kept.filter(({ content }) => hasOneAttempt && content?.type === TEXT)
        : kept.filter(({ device }) => isByAuthor && device === deletion.device);
      for (const { wire, content } of due)
        this.find('leaked', `it lists ${wire.msg_id} of type ${content!.type}, although ${text.name} is deleted`, text);
    }
  }
}
