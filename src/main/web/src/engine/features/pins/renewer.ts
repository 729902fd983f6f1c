/**
 * Keeps the pinned texts of one group readable beyond the retention. Only records that the node still has are renewed:
 * the node then also has every later edit and delete, and this device has fetched those.
 */
import type { MessageId, Time } from '../../../model';
import { required } from '../../base/errors';
import { EDIT, TEXT } from '../../protocol/content';
import { mayRespond, NOW } from '../../protocol/conversation/chat-facts';
import { isSealed, parse } from '../../protocol/e2ee/sealed';
import { isAmendable } from '../../protocol/extensions';
import { encodePins, type Pin } from '../../protocol/group-info';
import { controlOf, type WireMessage } from '../../protocol/wire';
import type { Chat, Message } from '../../store/documents';
import { postedOf, viewOf } from '../../store/messages/stored';
import { announcedSecret } from '../../sync/e2ee/own-key';
import { GroupWriter } from '../../sync/group-writer';
import { cutoffOf } from '../../sync/history-state';
import type { JobContext } from '../feature';
import { type Copy, Renewals } from './renewals';

/** Five pins need ten ids, for their texts and edits. Only junk renewals reach this limit. */
const MAX_RENEWED_IDS = 256;

export class PinRenewer {
  private readonly renewals: Renewals;

  /** @param dueBefore renewals and checks older than this are due again */
  constructor(
    private readonly parts: JobContext,
    private readonly chat: Chat,
    private readonly dueBefore: Time,
  ) {
    this.renewals = new Renewals(parts.session, chat);
  }

  /** Renews the pins that are due, and sends no request otherwise. Safe to repeat after an interruption. */
  async run(pins: readonly Pin[]): Promise<void> {
    const { session, ingest } = this.parts;
    const { id, pinCheck: last } = this.chat;
    const time = session.env.now();
    if (last && last.time >= this.dueBefore && last.time <= time && last.state === (await this.stateOf(pins))) return;
    await session.api.node(true);

    const copies = new Map<Pin, Copy[]>();
    for (const pin of pins) copies.set(pin, await this.renewals.of(pin.id, (await this.stored(pin))?.author));
    const records = [...copies.values()].flat().map(({ record }) => record);
    // The HLC timestamp of a copy is not signed, so a copy replaces no stored message.
    const incoming: WireMessage[] = [];
    for (const record of records) if (!(await this.stored({ id: record.msg_id }))) incoming.push(record);
    await ingest.take(id, incoming, { renewedPins: pins.map(pin => pin.id) });
    const state = await this.stateOf(pins);

    const [current, expired]: [WireMessage[], MessageId[]] = [[], []];
    for (const pin of pins) {
      const kept = await this.renew(pin, required(copies.get(pin), 'copies'));
      if (kept) current.push(...kept);
      else expired.push(pin.id);
    }
    await this.grantToSelf(current);
    await this.unpinErased(pins);
    const pinCheck = { time, state, renewed: records.slice(0, MAX_RENEWED_IDS).map(({ msg_id }) => msg_id), expired };
    await session.store.tables.chat.change(id, old => old && { ...old, pinCheck });
  }

  /** Whether a text is erased for everybody. One that leaves no placeholder may be deleted for the user alone. */
  private async isErasedForEverybody(id: MessageId): Promise<boolean> {
    const { erased } = (await this.stored({ id })) ?? {};
    return erased !== undefined && !erased.hasDisappeared;
  }

  private stored({ id }: Pick<Pin, 'id'>): Promise<Message | undefined> {
    const { db, tables } = this.parts.session.store;
    return db.message(tables.chat.requiredNumber(this.chat.id), id);
  }

  private async stateOf(pins: readonly Pin[]): Promise<string> {
    const states = pins.map(async pin => [pin.id, (await this.stored(pin))?.erased, await this.recordsToKeep(pin)]);
    return JSON.stringify(await Promise.all(states));
  }

  /** The text and its last edit; nothing if the text is unreadable, deleted, or has a timer. */
  private async recordsToKeep(pin: Pin): Promise<Pin[]> {
    const { session, messages } = this.parts;
    const message = await this.stored(pin);
    if (!message) return [];
    const view = viewOf(message, await messages.loadFacts(this.chat.id), session.env.now());
    if (view.content?.type !== TEXT || view.disappearsAt !== undefined) return [];
    const edits = (message.changes ?? []).filter(
      ({ type, author, ts }) => type === EDIT && author === message.author && ts === view.editedAt,
    );
    return [pin, ...edits].map(({ id, ts }) => ({ id, ts }));
  }

  /**
   * Renews a text and then its last edit, so that no outdated wording outlives the edit. Returns these records, or
   * undefined if the node no longer has one of them.
   */
  private async renew(pin: Pin, renewed: readonly Copy[]): Promise<WireMessage[] | undefined> {
    if (await this.isAmendable(pin)) return pin.ts >= cutoffOf(this.parts.session) ? [] : undefined;
    const copies: Copy[] = [];
    for (const wanted of await this.recordsToKeep(pin)) {
      const copy = renewed.find(({ record }) => record.msg_id === wanted.id) ?? (await this.renewals.original(wanted));
      if (!copy) return undefined;
      copies.push(copy);
    }
    const records = copies.map(({ record }) => record);
    if (this.mayPost && copies.some(({ posted }) => posted < this.dueBefore))
      for (const record of records) await this.renewals.post(pin.id, record);
    return records;
  }

  /** A text such as an event is not renewed, since it would come back without its amendments. */
  private async isAmendable(pin: Pin): Promise<boolean> {
    const message = await this.stored(pin);
    const content = message && postedOf(message).content;
    return content?.type === TEXT && isAmendable(content);
  }

  private get mayPost(): boolean {
    const { session, messages } = this.parts;
    // A hosting application refuses renewals, since they could carry a text that a stolen key has signed.
    return !session.env.hosted && mayRespond(messages.facts(this.chat.id), session.self, NOW);
  }

  /**
   * Grants the records' chat keys to the user again. Key grants expire too, and with a recent one a new device needs no
   * other member online.
   */
  private async grantToSelf(records: readonly WireMessage[]): Promise<void> {
    const { session, chatKeys, audiences, grantWriter } = this.parts;
    const held = await chatKeys.of(this.chat.id);
    const ids = records.filter(one => isSealed(one.text, controlOf(one))).map(one => parse(controlOf(one)).keyId);
    const keys = [...new Set(ids)].flatMap(id => held.get(id) ?? []);
    if (keys.length > 0 && this.mayPost && announcedSecret(session))
      await grantWriter.grant(this.chat, keys, [session.self], await audiences.of(this.chat), () => true);
  }

  /**
   * Unpins deleted texts. Once the delete has expired, a hostile member could otherwise renew a text that is still
   * pinned.
   */
  private async unpinErased(pins: readonly Pin[]): Promise<void> {
    const { session, groups } = this.parts;
    const erased = new Set<MessageId>();
    for (const pin of pins) if (await this.isErasedForEverybody(pin.id)) erased.add(pin.id);
    if (erased.size === 0 || this.chat.role !== 'admin') return;
    await new GroupWriter(session, groups).configure(this.chat.id, state => ({
      pins: encodePins(state.pins.filter(({ id }) => !erased.has(id))),
    }));
  }
}
