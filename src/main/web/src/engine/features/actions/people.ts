import type { Address, ChatId, Conversation, People as Model, Person } from '../../../model';
import type { Environment } from '../../base/environment';
import { activeUser } from '../../base/errors';
import { safetyNumber } from '../../protocol/e2ee/safety';
import { clean } from '../../protocol/names';
import { addressIn } from '../../protocol/urls';
import type { Person as Known } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import type { People } from '../../sync/people';
import { acceptChat, acceptDialog, type AcceptParts } from './accept';

interface PeopleParts extends AcceptParts {
  readonly people: People;
  readonly messages: Messages;
  readonly conversationOf: (chat: ChatId) => Conversation;
  readonly contacts: { groupsWith(address: Address): ChatId[] };
}

export class PeopleActions implements Model {
  constructor(
    private readonly env: Environment,
    private readonly parts: () => PeopleParts | undefined,
    private readonly base: URL,
  ) {}

  private get present(): PeopleParts {
    return activeUser(this.parts());
  }

  readInvitation(text: string): Address | undefined {
    return addressIn(text);
  }

  async lookUp(address: Address): Promise<Person> {
    const { lookUp, lookUpAnonymously } = await import('./look-up');
    const people = this.parts()?.people;
    return people ? lookUp(people, address) : lookUpAnonymously(this.env, this.base, address);
  }

  firstKey(address: Address): Address {
    return this.parts()?.session.store.personMap.value.firstKey(address) ?? address;
  }

  async dialog(address: Address): Promise<ChatId> {
    return acceptDialog(this.present, address);
  }

  async accept(id: ChatId): Promise<void> {
    return acceptChat(this.present, id);
  }

  async block(address: Address): Promise<void> {
    const { messages, people } = this.present;
    await messages.changeFacts(() => people.change(address, old => ({ ...old, blocked: true })));
  }

  async unblock(address: Address): Promise<void> {
    const { messages, session } = this.present;
    const keys = session.store.personMap.peek().keysOf(address);
    const unblocked = (old: Known | undefined) => (old?.blocked ? { ...old, blocked: false } : old);
    await messages.changeFacts(() => session.store.tables.person.changeAll(new Map(keys.map(key => [key, unblocked]))));
  }

  commonGroups(address: Address): Conversation[] {
    const { contacts, conversationOf } = this.present;
    return contacts.groupsWith(address).map(conversationOf);
  }

  safetyNumber(address: Address): string {
    return safetyNumber(this.present.session.self, address);
  }

  async setNickname(address: Address, name: string): Promise<void> {
    await this.present.people.change(address, old => ({ ...old, nickname: clean(name) || undefined }));
  }

  async setVerified(address: Address, verified: boolean): Promise<void> {
    await this.present.people.change(address, old => ({
      ...old,
      checked: verified ? this.env.now() : undefined,
    }));
  }
}
