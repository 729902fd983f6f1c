/** The user's actions on listed groups. */
import { type ChatId, Refusal } from '../../../model';
import type { ListedGroup, ListedGroups } from '../../../network';
import { hex, uint, unhex } from '../../base/bytes';
import { required, tolerate } from '../../base/errors';
import { clean } from '../../protocol/names';
import { writeTerms } from '../../protocol/terms';
import { isHash, require } from '../../protocol/wire';
import { acceptingPosition } from '../../store/chat-state';
import type { Roster } from '../../sync/roster';
import { acceptChat } from '../actions/accept';
import { changeAsAdmin, explained } from '../network/invitations';
import { joinDueGroups, joinListed, listedGroups, type ListingParts, MAX_GROUPS_FOR_EVERYONE } from './listing';

export interface ListedParts extends ListingParts {
  readonly roster: Roster;
}

export class ListedActions implements ListedGroups {
  constructor(private readonly parts: ListedParts) {}

  private get session() {
    return this.parts.session;
  }

  list(): Promise<readonly ListedGroup[]> {
    const { compare } = new Intl.Collator();
    return explained(this.session.env, async () =>
      (await listedGroups(this.session)).sort(
        (a, b) => Number(b.forEveryone) - Number(a.forEveryone) || compare(a.title, b.title),
      ),
    );
  }

  join(chat: ChatId): Promise<void> {
    return explained(this.session.env, () => joinListed(this.parts, chat));
  }

  create(kind: ListedGroup['kind'], title: string, history: boolean): Promise<ChatId> {
    const { api, env } = this.session;
    return explained(env, async () => {
      const terms = history ? writeTerms({ history: uint(1, 1) }) : undefined;
      const draft = { kind, title: clean(title), nonce: hex(env.random(16)), terms };
      const { chat_id: id } = await api.post<{ chat_id: unknown }>('/network/groups', draft);
      require(isHash(id), 'an id');
      await this.parts.groups.refresh(id);
      return id;
    });
  }

  setForEveryone(chat: ChatId, isOn: boolean): Promise<void> {
    const { session } = this;
    const { roster } = this.parts;
    return explained(session.env, async () => {
      const [{ groupsForEveryone }, listed] = await Promise.all([roster.verify(), listedGroups(session)]);
      const others = groupsForEveryone.filter(one => one !== chat && listed.some(({ id }) => id === one));
      const all = isOn ? [...others, chat] : others;
      if (all.length > MAX_GROUPS_FOR_EVERYONE)
        throw new Refusal({ code: 'too_many_for_everyone', limit: MAX_GROUPS_FOR_EVERYONE });
      const terms = writeTerms({ everyone: unhex(all.join('')) });
      await changeAsAdmin(session, { id: required(roster.id, 'roster'), kind: 'network' }, [
        { op: 'configure', target: session.self, role: 'member', terms },
      ]);
    });
  }

  /**
   * Joins a newcomer's default groups. If that fails, the user is still in the network, and the leader tab retries
   * later.
   */
  async arrive(): Promise<ChatId | undefined> {
    const { env, store } = this.session;
    const [changes] = await Promise.all([
      this.parts.roster.verify().catch(tolerate(env)),
      joinDueGroups(this.parts).catch(tolerate(env)),
    ]);
    const ids = changes?.groupsForEveryone.slice(0, MAX_GROUPS_FOR_EVERYONE) ?? [];
    await Promise.all(ids.map(id => this.acceptIfJoined(id).catch(tolerate(env))));
    await store.tables.network.change('current', old =>
      old?.asked === undefined ? old : { ...old, asked: undefined, afterApproval: undefined },
    );
    const joined = ids.flatMap(id => store.tables.chat.at(id).peek() ?? []).filter(({ role }) => role);
    // Prefer a group to a channel, in which a newcomer cannot post.
    return (joined.find(({ kind }) => kind === 'group') ?? joined[0])?.id;
  }

  /** Loads and accepts a group to which the approving admin has joined the user. */
  private async acceptIfJoined(id: ChatId): Promise<void> {
    const stored = this.session.store.tables.chat.at(id);
    if (!stored.peek()) await this.parts.groups.refresh(id);
    const chat = stored.peek();
    if (chat?.role && chat.listed && chat.position === '0') await acceptChat(this.parts, id, acceptingPosition(chat));
  }
}
