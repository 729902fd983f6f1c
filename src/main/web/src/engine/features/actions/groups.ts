import {
  type Address,
  type ChatId,
  type Groups as Model,
  Refusal,
  type Role,
  type Time,
  type Undo,
  type UserFeatures,
} from '../../../model';
import { GROUP_COPIERS } from '../../../registry/engine';
import { base64, hex, uint, unhex, utf8 } from '../../base/bytes';
import { activeUser } from '../../base/errors';
import { MOVED } from '../../protocol/content';
import { MAX_MEMBERS } from '../../protocol/e2ee/audience';
import { type GroupState, membersOf, roleOf } from '../../protocol/group';
import { MAX_DESCRIPTION_BYTES } from '../../protocol/group-info';
import { clean } from '../../protocol/names';
import { pictureOfOp, pictureUrl, requireValidPicture } from '../../protocol/profile-picture';
import { groupId, type GroupKind } from '../../protocol/records';
import { resolved } from '../../protocol/rules/resolve';
import { type TermValues, writeTerms } from '../../protocol/terms';
import { archiving } from '../../store/chat-state';
import { newOutgoing } from '../../store/messages/outgoing';
import type { KeySharer } from '../../sync/e2ee/key-sharer';
import { GroupWriter } from '../../sync/group-writer';
import { problemOf } from '../../sync/node/problems';
import type { Change } from '../../sync/op-sender';
import type { People } from '../../sync/people';
import { Housekeeping, type HousekeepingParts } from '../housekeeping/housekeeping';
import { planUndo } from '../undo';

const historyTerm = (isOn: boolean): Uint8Array => uint(Number(isOn), 1);

function requireCapacity(members: Iterable<Address>): void {
  if (new Set(members).size > MAX_MEMBERS) throw new Refusal({ code: 'group_full', limit: MAX_MEMBERS });
}

export interface GroupParts extends HousekeepingParts {
  readonly people: People;
  readonly keySharer: KeySharer;
  readonly features: UserFeatures;
}

/** The user's actions in groups and channels. The node checks the permissions. */
export class GroupActions implements Model {
  constructor(private readonly parts: () => GroupParts | undefined) {}

  private get present(): GroupParts {
    return activeUser(this.parts());
  }

  private get writer(): GroupWriter {
    return new GroupWriter(this.present.session, this.present.groups);
  }

  async create(kind: GroupKind, title: string, members: readonly Address[], history = false): Promise<ChatId> {
    const terms = { history: history ? historyTerm(true) : undefined };
    return this.found(kind, title, new Map(members.map(member => [member, 'member'])), terms);
  }

  private async found(
    kind: GroupKind,
    title: string,
    members: ReadonlyMap<Address, Role>,
    values: TermValues,
    description = '',
  ): Promise<ChatId> {
    const { self } = this.present.session;
    requireCapacity([self, ...members.keys()]);
    const terms = writeTerms({ ...values, responses: kind === 'channel' ? new Uint8Array() : undefined });
    const nonce = hex(this.present.session.env.random(16));
    const chat = groupId(self, kind, nonce);
    const adds = [...members]
      .filter(([member]) => member !== self)
      .map(([target, role]): Change => ({ op: 'add', target, role, kind }));
    const create: Change = {
      op: 'create',
      target: self,
      role: 'admin',
      kind,
      nonce,
      title: clean(title),
      ...(terms && { terms }),
    };
    const describe: Change = {
      op: 'configure',
      target: self,
      role: 'member',
      kind,
      terms: writeTerms({ description: utf8(description) }),
    };
    await this.write(() => this.writer.create(chat, [create, ...adds, ...(description ? [describe] : [])]));
    return chat;
  }

  private async write(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (e) {
      throw new Refusal(problemOf(this.present.session.env, e));
    }
  }

  private change(chat: ChatId, changes: (kind: GroupKind, state: GroupState) => readonly Change[]): Promise<void> {
    return this.write(() => this.writer.change(chat, state => changes(state.create.kind, state)));
  }

  async add(chat: ChatId, people: readonly Address[], role: Role = 'member'): Promise<void> {
    let newcomers: Address[] = [];
    await this.change(chat, (kind, state) => {
      const members = membersOf(state);
      newcomers = people.filter(one => !members.has(one));
      if (newcomers.length > 0) requireCapacity([...members.keys(), ...newcomers]);
      return people.map(target => ({ op: 'add', target, role, kind }));
    });
    const { session, keySharer } = this.present;
    const stored = session.store.tables.chat.at(chat).peek();
    if (stored?.history) session.background(keySharer.welcome(stored, newcomers));
  }

  setRole(chat: ChatId, member: Address, role: Role): Promise<void> {
    return this.add(chat, [member], role);
  }

  remove(chat: ChatId, member: Address): Promise<void> {
    return this.write(() =>
      this.writer.change(chat, state => {
        const earlier = this.present.session.store.personMap.peek().earlierKeys(member);
        const keys = [member, ...earlier.filter(key => roleOf(state, key) === 'member')];
        return keys.map(target => ({ op: 'remove', target, role: 'member', kind: state.create.kind }));
      }),
    );
  }

  rename(chat: ChatId, title: string): Promise<void> {
    return this.write(() => this.writer.retitle(chat, { title: clean(title) }));
  }

  setTimer(chat: ChatId, seconds: number): Promise<void> {
    return this.write(() => this.writer.retitle(chat, { timer: uint(seconds, 4) }));
  }

  setHistory(chat: ChatId, isOn: boolean): Promise<void> {
    return this.write(() => this.writer.retitle(chat, { history: historyTerm(isOn) }));
  }

  async setPicture(chat: ChatId, picture: Uint8Array | undefined): Promise<void> {
    requireValidPicture(picture);
    await this.write(() => this.writer.retitle(chat, { picture }));
  }

  private configure(chat: ChatId, valuesOf: (state: GroupState) => TermValues): Promise<void> {
    return this.write(() => this.writer.configure(chat, valuesOf));
  }

  async setDescription(chat: ChatId, text: string): Promise<void> {
    const description = utf8(text);
    if (description.length > MAX_DESCRIPTION_BYTES)
      throw new Refusal({ code: 'too_long', bytes: description.length, limit: MAX_DESCRIPTION_BYTES });
    await this.configure(chat, () => ({ description }));
  }

  async leave(chat: ChatId): Promise<void> {
    await this.write(() => this.writer.leave(chat));
    await this.present.session.store.tables.chat.change(chat, old => old && { ...old, role: undefined });
  }

  async undo(chat: ChatId, admin: Address, since: Time): Promise<Undo> {
    const { groups, people, session } = this.present;
    const group = await groups.refresh(chat);
    const now = resolved(group.ops);
    const plan = now && planUndo(group, now, session.self, admin, since, session.env.now());
    if (!now || !plan) throw new Refusal({ code: 'group_changed' });
    const { removal, seen, after } = plan;
    const [before, then] = [membersOf(now), membersOf(after)];
    const missingIn = (some: ReadonlyMap<Address, Role>, all: ReadonlyMap<Address, Role>) =>
      [...all.keys()].filter(user => !some.has(user)).map(user => people.at(user).peek());
    const back = missingIn(before, then);
    const irremovable = after.admins.slice(0, after.admins.indexOf(session.self) + 1);
    const invitees = new Set(after.memberships.flatMap(({ user, addedBy }) => (addedBy === admin ? user : [])));
    const staying = [...invitees].filter(user => then.has(user) && !irremovable.includes(user));
    return {
      back,
      gone: missingIn(then, before),
      staying: staying.map(user => people.at(user).peek()),
      apply: async (alsoRemoved = []) => {
        await this.write(() => this.writer.send(chat, [removal], seen, { undo: true }));
        await this.keep(
          chat,
          back.map(({ address }) => address),
        );
        for (const user of alsoRemoved) if (staying.includes(user)) await this.remove(chat, user);
      },
    };
  }

  async keep(chat: ChatId, members: readonly Address[]): Promise<void> {
    await this.present.session.store.tables.group.change(chat, old =>
      old?.log
        ? { ...old, log: { ...old.log, returned: old.log.returned.filter(user => !members.includes(user)) } }
        : old,
    );
  }

  async recreate(
    chat: ChatId,
    without: readonly Address[],
    also: ReadonlyMap<Address, Role> = new Map(),
  ): Promise<ChatId> {
    const state = await this.present.groups
      .current(chat)
      .catch(e => Promise.reject(new Refusal(problemOf(this.present.session.env, e))));
    const { session, people } = this.present;
    const stays = (member: Address): boolean => !without.includes(member) && !people.at(member).peek().outside;
    const members = new Map([...membersOf(state), ...also].filter(([one]) => stays(one)));
    const picture = pictureOfOp(state.titled);
    const terms = {
      picture: pictureUrl(picture) ? picture : undefined,
      timer: state.timer ? uint(state.timer, 4) : undefined,
      history: state.history ? historyTerm(true) : undefined,
    };
    const next = await this.found(state.create.kind, state.title, members, terms, state.description);
    for (const copy of GROUP_COPIERS) await copy(this.present.features, chat, next, without);
    await session.store.tables.chat.change(chat, old => old && { ...old, ...archiving(old), followed: next });
    // Non-admins cannot post a notice in the old channel. Its members find the new one in their chat lists.
    if (state.create.kind === 'channel' && !state.admins.includes(session.self)) return next;
    const text = `This group goes on as ${next}`;
    const moved = newOutgoing(session.env, chat, { type: MOVED, text, control: base64(unhex(next)) });
    await session.store.tables.outgoing.change(moved.id, () => moved);
    return next;
  }

  revokeOverdue(chat: ChatId): Promise<void> {
    return new Housekeeping(this.present, chat).confirm();
  }

  async trustSenior(chat: ChatId): Promise<void> {
    await this.present.session.store.tables.chat.change(chat, old => old && { ...old, isSeniorTrusted: true });
  }
}
