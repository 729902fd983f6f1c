/**
 * A reference model: what a device must show of a chat's records, by `protocol/conversation.md`. It uses the engine's
 * codecs, but none of its rules.
 */
import { unhex } from 'engine/base/bytes';
import { DELETE, EDIT, REACTION, RESPONSE, RESTORE, targetsOf, TEXT } from 'engine/protocol/content';
import type { Content, Response, Text } from 'engine/protocol/content';
import { isEditable, questionOf, responseKind } from 'engine/protocol/extensions';
import { compareHlc, laterHlc, messageIdOf, timeOf } from 'engine/protocol/records';
import type { WireMessage } from 'engine/protocol/wire';
import type { Address, Answer, MessageId, Role, Time } from 'model';
import type { Entry } from '../histories/corpus';

/** How many of an author's edits of a text, or reactions to it, every client keeps. */
const KEPT_VERSIONS = 4;

/** What holds for the authors of one chat, as one reader sees it. */
export interface Standings {
  readonly isChannel: boolean;
  /** The role at an HLC timestamp, or now. Both users of a dialog are members. */
  roleOf(key: Address, hlc?: string): Role | undefined;
  /** Whether the chat is a group, and the reader has blocked the person. */
  isBlocked(key: Address): boolean;
  /** Whether the chat is a listed group, and the roster has never admitted the key. */
  isStranger(key: Address): boolean;
  hasDeparted(key: Address): boolean;
  /** `Infinity` if the key is not retired. */
  retiredAt(key: Address): Time;
  currentKey(key: Address): Address;
  isPurged(record: WireMessage): boolean;
}

export type EntryWith<C extends Content> = Entry & { readonly content: C };
export type TextEntry = EntryWith<Text>;
type Authored = Pick<WireMessage, 'author' | 'hlc'>;

/** `deleted` is final. What another key has `hidden` can return until it is erased. */
export type State = 'shown' | 'hidden' | 'deleted' | 'disappeared';

export interface ExpectedText {
  /** Undefined if its author has amended it. */
  readonly words: string | undefined;
  readonly reactions: readonly { readonly user: Address; readonly emoji: string }[];
  readonly responses: readonly (Answer & { readonly author: Address })[];
}

export const isTextEntry = (entry: Entry): entry is TextEntry => entry.content?.type === TEXT;

export const describeResponse = ({ author, kind, subKey, payload, text = '' }: Answer & { author: Address }): string =>
  JSON.stringify([author, kind, subKey, payload, text]);

export const firstAttemptOf = ({ wire, content: { repeats } }: TextEntry): MessageId =>
  repeats ? messageIdOf(wire.author, repeats.ts, unhex(repeats.digest)) : wire.msg_id;

const bySignedTime = ({ wire: a }: Entry, { wire: b }: Entry): number => a.ts - b.ts || (a.msg_id < b.msg_id ? -1 : 1);

const isAmendment = ({ kind }: Response): boolean => responseKind(kind)?.isAmendment === true;

export class ExpectedChat {
  /** One attempt of each text. That leaves out the attacker's repeats and what they name, whose rows may merge. */
  readonly texts: readonly TextEntry[];
  private readonly attempts: Map<MessageId, TextEntry[]>;
  private readonly changes = new Map<MessageId, Entry[]>();

  /** @param entries those of the chat */
  constructor(
    entries: readonly Entry[],
    readonly standings: Standings,
    attacker: Address,
  ) {
    for (const entry of entries)
      for (const target of new Set(targetsOf(entry.content))) this.changes.getOrInsert(target, []).push(entry);
    this.attempts = Map.groupBy(entries.filter(isTextEntry), firstAttemptOf);
    this.texts = [...this.attempts.values()].flatMap(([first, ...later]) =>
      first!.wire.author !== attacker || (!first!.content.repeats && later.length === 0) ? first! : [],
    );
  }

  /** The ids of a text's attempts. The node may have refused the first one. */
  idsOf(text: TextEntry): MessageId[] {
    const first = firstAttemptOf(text);
    return [...new Set([first, ...this.attempts.get(first)!.map(({ wire }) => wire.msg_id)])];
  }

  /** All records that name a text, whether they count or not, oldest first. */
  changesOf(text: TextEntry): Entry[] {
    return [...new Set(this.idsOf(text).flatMap(id => this.changes.get(id) ?? []))].sort(bySignedTime);
  }

  /** Whether the standing of its author lets a message have a row. */
  mayShow(record: Authored): boolean {
    return this.counts(record) && this.mayWrite(record) && !this.standings.isBlocked(record.author);
  }

  /** `Infinity` for never. */
  endOf({ wire, content: { timer } }: TextEntry): Time {
    return Math.min(wire.until ?? Infinity, timer ? wire.ts + timer * 1_000 : Infinity);
  }

  stateOf(text: TextEntry, now: Time): State {
    if (this.endOf(text) <= now) return 'disappeared';
    const deletes = this.deletesOf(text);
    if (deletes.some(({ wire }) => wire.author === text.wire.author)) return 'deleted';
    return deletes.length > 0 || this.standings.isPurged(text.wire) ? 'hidden' : 'shown';
  }

  /** The deletes of a text that are in force. */
  deletesOf(text: TextEntry): Entry[] {
    const { standings } = this;
    const restores = this.changesOf(text).filter(
      ({ wire, content }) => content?.type === RESTORE && this.counts(wire) && this.isByAdmin(wire, text),
    );
    return this.applicable(text, DELETE).filter(({ wire, content }) => {
      const { author, hlc } = wire;
      if ([text.wire.author, standings.currentKey(text.wire.author)].includes(author)) return true;
      const isOut = standings.retiredAt(author) < Infinity || standings.isPurged(wire);
      const undoes = ({ wire: restore }: Entry) =>
        compareHlc(hlc, restore.hlc) < 0 &&
        (content.isCopy || !this.isByAdmin({ author, hlc: restore.hlc }, text) || (isOut && restore.author !== author));
      return this.isByAdmin(wire, text) && this.counts({ author, hlc: text.wire.hlc }) && !restores.some(undoes);
    });
  }

  /** Returns a text after its changes; undefined if that depends on how many versions a client keeps. */
  changed(text: TextEntry): ExpectedText | undefined {
    const { standings } = this;
    const edits = this.applicable(text, EDIT).filter(
      ({ wire, content }) => wire.author === text.wire.author && (content.text || text.content.files),
    );
    const reactions = this.applicable(text, REACTION).filter(({ wire }) => this.isTallied(wire));
    const mayEdit = ({ wire }: Entry) => this.mayWrite(wire);
    const mayReact = ({ wire }: Entry) => this.isByMember(wire);
    if (isDisplaced(edits, mayEdit) || isDisplaced(reactions, mayReact)) return undefined;

    const responses = this.responsesTo(text);
    const isAmended = responses.some(
      ({ wire, content }) =>
        isAmendment(content) && standings.currentKey(wire.author) === standings.currentKey(text.wire.author),
    );
    const { content } = (isEditable(text.content) && edits.findLast(mayEdit)) || text;
    return {
      words: isAmended ? undefined : content.text,
      reactions: this.latestPerPerson(reactions.filter(mayReact), () => '')
        .map(({ wire, content: { emoji } }) => ({ user: standings.currentKey(wire.author), emoji }))
        .filter(({ emoji }) => emoji),
      responses: responses.map(one => ({ ...one.content, author: standings.currentKey(one.wire.author) })),
    };
  }

  private responsesTo(text: TextEntry): EntryWith<Response>[] {
    const { standings } = this;
    const question = questionOf(text.content);
    const hasStanding = ({ wire, content }: EntryWith<Response>) =>
      isAmendment(content) ||
      (this.isTallied(wire) && !(responseKind(content.kind)?.endsWithDeparture && standings.hasDeparted(wire.author)));
    const isAuthorized = ({ wire, content }: EntryWith<Response>) => {
      const [{ author, hlc }, person] = [wire, standings.currentKey(wire.author)];
      if (!isAmendment(content))
        return standings.roleOf(author) ?? (standings.roleOf(person) && standings.roleOf(author, hlc));
      const isOwn = person === standings.currentKey(text.wire.author);
      return isOwn ? this.mayWrite({ author, hlc: laterHlc(hlc, text.wire.hlc) }) : this.isByAdmin(wire, text);
    };
    return this.latestPerPerson(this.applicable(text, RESPONSE).filter(hasStanding), ({ wire, content }) =>
      isAmendment(content) ? wire.msg_id : `${content.kind} ${content.subKey}`,
    ).filter(one => one.content.hash === question?.hash && question.allows(one.content) && isAuthorized(one));
  }

  /** A person's current key wins against an earlier one, whatever the times. */
  private latestPerPerson<T extends Entry>(changes: readonly T[], slotOf: (change: T) => string): T[] {
    const personOf = ({ wire }: Entry) => this.standings.currentKey(wire.author);
    return [...Map.groupBy(changes, one => `${personOf(one)} ${slotOf(one)}`).values()].map(
      all => all.findLast(one => one.wire.author === personOf(one)) ?? all.at(-1)!,
    );
  }

  /** The changes of one type that no rule for all changes excludes, oldest first. */
  private applicable<T extends Content['type']>(text: TextEntry, type: T) {
    return this.changesOf(text)
      .filter((one): one is EntryWith<Extract<Content, { type: T }>> => one.content?.type === type)
      .filter(({ wire, key }) => this.counts(wire) && (key || wire.erases || !text.key));
  }

  private counts({ author, hlc }: Authored): boolean {
    return timeOf(hlc) <= this.standings.retiredAt(author) && !this.standings.isStranger(author);
  }

  private isTallied(wire: WireMessage): boolean {
    return !this.standings.isBlocked(wire.author) && !this.standings.isPurged(wire);
  }

  /** Whether its author is a member now, or was one then. */
  isByMember(record: Authored): boolean {
    return this.rolesOf(record).some(Boolean);
  }

  private rolesOf({ author, hlc }: Authored): (Role | undefined)[] {
    return [this.standings.roleOf(author), this.standings.roleOf(author, hlc)];
  }

  private mayWrite(record: Authored): boolean {
    return this.rolesOf(record).some(role => (this.standings.isChannel ? role === 'admin' : role));
  }

  /** Whether a change is by somebody who was an admin then, or at the time of its text if that is later. */
  isByAdmin({ author, hlc }: Authored, text: Entry): boolean {
    return this.standings.roleOf(author, laterHlc(hlc, text.wire.hlc)) === 'admin';
  }
}

/** Whether an author's last few changes are all unauthorized, so that a client may have dropped the one that counts. */
const isDisplaced = (changes: readonly Entry[], isAuthorized: (change: Entry) => boolean): boolean =>
  [...Map.groupBy(changes, ({ wire }) => wire.author).values()].some(
    all => all.some(isAuthorized) && !all.slice(-KEPT_VERSIONS).some(isAuthorized),
  );
