/** Compares a store that has got all records with the ledger: what it shows, keeps, counts and notifies. */
import assert from 'node:assert/strict';
import { DAY } from 'engine/base/time';
import { EDIT, TEXT, TIMER } from 'engine/protocol/content';
import { counts } from 'engine/protocol/conversation/standing';
import { ALL } from 'engine/protocol/items';
import type { Message } from 'engine/store/documents';
import type { MessageId, Time } from 'model';
import type { ShownRow } from '../../store-device';
import { StoredRows } from '../../stored-rows';
import { describeResponse, type ExpectedChat, type TextEntry } from '../expected-chat';
import { ATTACKER, type Chat, type Ledger, READER } from './ledger';

/** How long a device keeps a text that another key than its author's has deleted. */
const UNDO_MS = 7 * DAY;

const nameOf = (id: MessageId, { kind }: Chat): string => `${id.slice(0, 8)} in the ${kind}`;

export class StoreOracle {
  private readonly disk = new StoredRows();
  /** The texts that the device has rightly erased. They stay deleted, even if their deletes are undone. */
  private readonly erased = new Set<TextEntry>();
  /** When a check first found each text deleted, if all later ones did too. */
  private readonly deletedSince = new Map<TextEntry, Time>();

  constructor(private readonly ledger: Ledger) {}

  async check(): Promise<void> {
    const { db } = this.ledger.chats[0]!.device.store;
    await db.renewKeys();
    const disk = (await this.disk.readable(db)).join('\n');
    for (const chat of this.ledger.chats) {
      const [expected, stored, shown] = [
        this.ledger.expected(chat),
        await chat.device.rows(),
        await chat.device.shown(),
      ];
      for (const one of shown) this.checkStanding(one, chat, expected);
      this.checkSummary(chat, shown);
      for (const text of expected.texts) {
        const isOfText = ({ id }: Message) => expected.idsOf(text).includes(id);
        const name = nameOf(text.wire.msg_id, chat);
        this.checkErasure(text, stored.find(isOfText), expected, disk, name);
        const rows = shown.filter(({ row }) => isOfText(row));
        // A repeat that is erased before its key arrives never reveals its first attempt, and keeps its own placeholder.
        assert.ok(rows.length <= 1 || rows.every(({ row }) => row.erased), `${name} is shown twice`);
        this.checkText(text, rows[0], expected, name);
      }
    }
  }

  /** What holds for every row, also for a malformed or repeated one. */
  private checkStanding({ row, view }: ShownRow, chat: Chat, expected: ExpectedChat): void {
    const { ledger } = this;
    const name = nameOf(row.id, chat);
    const entry = ledger.entries.find(({ wire }) => wire.msg_id === row.id && wire.chat_id === chat.id);
    assert.equal(row.author, entry?.wire.author, `the author of ${name}`);
    assert.ok(expected.mayShow(row), `${name} is shown, although its author has no standing`);
    if (row.type === TIMER) assert.ok(chat.kind === 'dialog' && entry!.key, `${name} sets a timer`);
    if (view.content?.type !== TEXT) return;
    if (view.content.mentions?.some(({ user }) => user === ALL))
      assert.equal(ledger.roleIn(chat, row.author), 'admin', `${name} mentions all`);
    const isSilent = ledger.isBlocked(row.author) || expected.standings.retiredAt(row.author) < Infinity;
    assert.equal(counts('notification', row, chat.device.facts), !isSilent, `whether ${name} notifies`);
  }

  private checkSummary({ device, kind }: Chat, shown: readonly ShownRow[]): void {
    const { unread, last } = device.chat;
    const readable = shown.filter(({ row, view }) => row.type === TEXT && view.state === 'shown');
    assert.equal(unread, readable.filter(({ row }) => row.author !== READER).length, `the unread count of the ${kind}`);
    if (last?.type === TEXT && last.text)
      assert.ok(
        readable.some(({ row }) => row.id === last.id),
        `the ${kind} previews a text that it does not show`,
      );
  }

  private checkText(text: TextEntry, shown: ShownRow | undefined, expected: ExpectedChat, name: string): void {
    const state = expected.stateOf(text, this.ledger.now);
    const isReadable = state === 'shown' && !this.erased.has(text) && expected.mayShow(text.wire);
    assert.equal(shown?.view.state === 'shown', isReadable, `whether ${name} is readable, which is ${state}`);
    const changed = isReadable && expected.changed(text);
    if (!changed) return;
    const { content, reactions, responses = [] } = shown!.view;
    const describeReaction = ({ user, emoji }: { user: string; emoji: string }) => `${user} ${emoji}`;
    const words = content?.type === TEXT && content.text;
    assert.deepEqual(
      [name, words, reactions.reactors.map(describeReaction).sort(), responses.map(describeResponse).sort()],
      [
        name,
        changed.words ?? words,
        changed.reactions.map(describeReaction).sort(),
        changed.responses.map(describeResponse).sort(),
      ],
    );
  }

  /** A text is erased neither too early nor too late. */
  private checkErasure(text: TextEntry, row: Message | undefined, expected: ExpectedChat, disk: string, name: string) {
    const { now, receivedAt } = this.ledger;
    const state = expected.stateOf(text, now);
    const arrivals = [
      ...expected.deletesOf(text).map(({ wire }) => receivedAt.get(wire.msg_id)!),
      ...this.ledger.purgesOf(text.wire).map(purge => purge.receivedAt),
    ];
    if (state === 'shown') this.deletedSince.delete(text);
    else this.deletedSince.getOrInsert(text, now);

    const isFinal = state === 'deleted' || state === 'disappeared';
    if (!row || row.erased) {
      assert.ok(this.erased.has(text) || isFinal || Math.min(...arrivals) + UNDO_MS <= now, `${name} is lost`);
      this.erased.add(text);
    }
    // The attacker's own delete may have begun to count only after its arrival.
    const isDueAtOnce = state === 'disappeared' || (isFinal && text.wire.author !== ATTACKER);
    if (isDueAtOnce || Math.max(this.deletedSince.get(text) ?? Infinity, ...arrivals) + UNDO_MS <= now)
      assert.ok(this.erased.has(text), `${name} is not erased, although it is ${state}`);
    if (!this.erased.has(text)) return;
    const versions = [text, ...expected.changesOf(text).filter(({ content }) => content?.type === EDIT)];
    for (const { fields } of versions) {
      const isCopied = this.ledger.entries.some(
        one => !versions.includes(one) && one.fields?.text.includes(fields!.text),
      );
      if (!isCopied && /\w+ \d+/.test(fields!.text))
        assert.ok(!disk.includes(JSON.stringify(fields!.text)), `the disk still has "${fields!.text}" of ${name}`);
    }
  }
}
