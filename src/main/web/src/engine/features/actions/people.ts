import type { Address, ChatId, Conversation, People as Model, Person } from '../../../model';
import type { Environment } from '../../base/environment';
import { activeUser, tolerate } from '../../base/errors';
import { safetyNumber } from '../../protocol/e2ee/safety';
import { nameOf } from '../../protocol/identity';
import { clean, isMisleading } from '../../protocol/names';
import { keySigner, newPrivateKey } from '../../protocol/signing';
import { addressIn } from '../../protocol/urls';
import { checkIdentity, type WireIdentity } from '../../protocol/wire';
import type { Person as Known } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import { Api } from '../../sync/node/api';
import { FRESH_MS, identityOf, type People } from '../../sync/people';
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
    if (!this.parts()) return this.lookUpAnonymously(address);
    await this.present.people.ask(address, FRESH_MS);
    return this.present.people.at(address).peek();
  }

  /**
   * Looks up a person with a throwaway key: an invited visitor has no key yet, and nodes answer only signed requests.
   */
  private async lookUpAnonymously(address: Address): Promise<Person> {
    const api = new Api(this.env, this.base.href, keySigner(newPrivateKey(this.env.random)));
    const identity = await api.get<WireIdentity>(`/identity/${address}`).catch(tolerate(this.env));
    if (identity) checkIdentity(identity, this.env.now());
    const isRequested = identity?.address === address;
    const name = isRequested ? nameOf(identityOf(identity)) : '';
    return { address, name: isMisleading(name) ? '' : name };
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
