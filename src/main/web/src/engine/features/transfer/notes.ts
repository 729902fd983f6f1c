/** The messages that the two devices of a transfer exchange in the user's own dialog. Only they can read them. */
import type { Time, TransferOutcome } from '../../../model';
import { base64, concat, fromUtf8, unbase64, unhex, utf8 } from '../../base/bytes';
import { required } from '../../base/errors';
import { LINKING } from '../../protocol/content';
import { derive } from '../../protocol/e2ee/keys';
import { cipher } from '../../protocol/e2ee/sealed';
import { messageContent, pathOf } from '../../protocol/records';
import type { WireMessage } from '../../protocol/wire';
import type { Part, Transfer } from '../../store/documents';
import type { Session } from '../../sync/session';
import { ownDialog } from './parts';

/** The first byte of every note, which distinguishes it from an encrypted message. */
const PREFIX = Uint8Array.of(0);
const SALT_BYTES = 16;
const FIRST_PAGE = 8;
const PAGE = 200;
const MAX_PAGES = 50;
/** How far before a transfer's start its notes are searched: the lifetime of the device code, plus clock skew. */
const EARLIER_MS = 15 * 60_000;

export interface Note {
  /** How many parts the note's author has sent or stored. */
  readonly count: number;
  readonly time: Time;
  /** From the old device: the part with the number `count`. */
  readonly part?: Part;
  /** Set in a device's last note. */
  readonly end?: TransferOutcome;
}

export class Notes {
  constructor(
    private readonly session: Session,
    private readonly transfer: Pick<Transfer, 'role' | 'secret' | 'began'>,
  ) {}

  private cipherOf(author: Transfer['role'], salt: Uint8Array) {
    return cipher(derive(salt, unhex(required(this.transfer.secret, 'secret')), `history ${author}`, [], 44));
  }

  async send(note: Omit<Note, 'time'>): Promise<void> {
    const { api, self } = this.session;
    const [chat, salt] = [ownDialog(self), this.session.env.random(SALT_BYTES)];
    const box = this.cipherOf(this.transfer.role, salt).encrypt(
      utf8(JSON.stringify({ ...note, time: this.session.env.now() })),
    );
    const message = { msg_type: LINKING, text: '', control: concat(PREFIX, salt, box) };
    const body = { ...message, control: base64(message.control) };
    const content = messageContent({ ...message, ...chat, chat_id: chat.id });
    await api.write(await api.prepare('POST', `${pathOf(chat)}/messages`, body, 'message', content));
  }

  /** Fetches the other device's notes, newest first, at least back to the one with this count. */
  async since(count: number): Promise<Note[]> {
    const { api, self } = this.session;
    const path = `${pathOf(ownDialog(self))}/messages?from_ts=${this.transfer.began - EARLIER_MS}`;
    const notes: Note[] = [];
    for (let pages = 0, query = `limit=${FIRST_PAGE}`; pages < MAX_PAGES; pages++) {
      const { messages, next } = await api.get<{ messages: WireMessage[]; next?: string | null }>(`${path}&${query}`);
      notes.push(...messages.slice(0, PAGE).flatMap(message => this.open(message) ?? []));
      if (!next || notes.some(note => note.count <= count)) break;
      query = `limit=${PAGE}&after=${encodeURIComponent(next)}`;
    }
    return notes;
  }

  /**
   * Decrypts a note. Its signature is not checked: all of the user's devices can sign, but only two have the transfer
   * key.
   */
  private open({ msg_type: type, control = '' }: WireMessage): Note | undefined {
    if (type !== LINKING) return undefined;
    try {
      const bytes = unbase64(control).subarray(PREFIX.length);
      const other = this.cipherOf(this.transfer.role === 'old' ? 'new' : 'old', bytes.subarray(0, SALT_BYTES));
      const note: Note = JSON.parse(fromUtf8(other.decrypt(bytes.subarray(SALT_BYTES))));
      return Number.isSafeInteger(note.count) ? note : undefined;
    } catch {
      return undefined;
    }
  }
}
