import type { Address, ChatId, Conversation, People, Person } from '../../../model';
import type { Environment } from '../../base/environment';
import { activeUser, tolerate } from '../../base/errors';
import { Api } from '../../sync/node/api';
import { safetyNumber } from '../../protocol/e2ee/safety';
import { nameOf } from '../../protocol/identity';
import { clean, isMisleading } from '../../protocol/names';
import { FRESH_MS, identityOf } from '../../sync/people';
import { addressIn } from '../../browser/location';
import { hlcAt, laterHlc } from '../../protocol/records';
import { keySigner, newPrivateKey } from '../../protocol/signing';
import type { User } from '../../user';
import { checkIdentity, type WireIdentity } from '../../protocol/wire';

/** The user's actions that concern other people. */
export class PeopleActions implements People {
  constructor(
    private readonly env: Environment,
    private readonly user: () => User | undefined,
    private readonly base: URL,
  ) {}

  private get present(): User {
    return activeUser(this.user());
  }

  readInvitation(text: string): Address | undefined {
    return addressIn(text);
  }

  async lookUp(address: Address): Promise<Person> {
    if (!this.user()) return this.lookUpAnonymously(address);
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

  async dialog(address: Address): Promise<ChatId> {
    const { id } = await this.present.chats.dialog(address);
    await this.change(id);
    return id;
  }

  /** Accepts a conversation by sending a read position, so that it is accepted on all devices. */
  async accept(id: ChatId): Promise<void> {
    const { chats, session } = this.present;
    await this.change(id);
    const chat = session.store.tables.chat.at(id).peek();
    await chats.moveTo(id, laterHlc(chat?.last?.hlc ?? hlcAt(session.env.now()), chat?.rejoined ?? '0'), true);
    await chats.sendReadReceipts().catch(tolerate(session.env));
  }

  private change(id: ChatId): Promise<unknown> {
    return this.present.session.store.tables.chat.change(id, old => old && { ...old, accepted: true, unlisted: false });
  }

  async block(address: Address): Promise<void> {
    await this.present.people.change(address, old => ({ ...old, blocked: true }));
    await this.present.chats.blocksChanged();
  }

  async unblock(address: Address): Promise<void> {
    await this.present.people.change(address, old => ({ ...old, blocked: false }));
    await this.present.chats.blocksChanged();
  }

  commonGroups(address: Address): Conversation[] {
    const { contacts, conversations } = this.present;
    return contacts.groupsWith(address).map(id => conversations.at(id).value);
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
