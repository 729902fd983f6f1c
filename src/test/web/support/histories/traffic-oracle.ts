/** Watches the traffic between the devices and the nodes: no request has plaintext, and no stream another user's events. */
import { DELETE, GRANT, KEY_REQUEST, RENEWAL, RESTORE, TEXT } from 'engine/protocol/content';
import { isSealed } from 'engine/protocol/e2ee/sealed';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import type { Address, ChatId } from 'model';
import type { Device } from './device';
import { FILE_PREFIX } from './user-actions';
import type { Finding } from './verdict';
import { jsonIn, type Request } from './wire';
import type { World } from './world';

/** The messages that the protocol does not encrypt with a chat key. They have no words. */
const UNENCRYPTED_TYPES = [GRANT, KEY_REQUEST, DELETE, RESTORE];

type Posted = Partial<WireMessage>;

export const isMentionHint = ({ to, until, msg_type = TEXT, text = '' }: Posted): boolean =>
  Boolean(to && until) && msg_type === TEXT && /^[0-9a-f]{64}$/.test(text);

function isPlaintext(message: Posted): boolean {
  const { msg_type = TEXT, text = '', to, until } = message;
  if (isSealed(text, controlOf(message)) || isMentionHint(message) || msg_type === RENEWAL) return false;
  return text !== '' || !(UNENCRYPTED_TYPES.includes(msg_type) || (to && until));
}

function messagesIn({ line, init }: Request): Posted[] {
  if (line === 'POST /records') return jsonIn(init).messages ?? [];
  return /^POST .*\/(messages|control)$/.test(line) ? [jsonIn(init)] : [];
}

export class TrafficOracle {
  readonly findings: Finding[] = [];

  constructor(private readonly world: World) {}

  private find(device: Device, what: string): void {
    this.findings.push({ kind: 'leaked', device, what });
  }

  checkRequest(request: Request): void {
    const { app, url, init, line } = request;
    const sent = decodeURIComponent(url) + Buffer.from((init.body ?? '') as string).toString();
    for (const secret of [FILE_PREFIX, app.device.person.recoveryWords])
      if (secret && sent.includes(secret)) this.find(app.device, `its ${line} has "${secret}"`);
    for (const message of messagesIn(request).filter(isPlaintext))
      this.find(app.device, `its ${line} has the plaintext ${JSON.stringify(message)}`);
  }

  /** Returns a function that takes the chunks of an event stream. */
  watchStream({ app: { device }, init }: Request): (chunk: Uint8Array) => void {
    const user: Address = new Headers(init.headers).get('X-User')!;
    /** The groups of which this stream has said that its user is out. */
    const left = new Set<ChatId>();
    let unfinished = '';
    return chunk => {
      const events = (unfinished + Buffer.from(chunk).toString('latin1')).split('\n\n');
      unfinished = events.pop()!;
      for (const event of events) {
        const [name, json] = ['event', 'data'].map(field => new RegExp(`^${field}: (.*)`, 'm').exec(event)?.[1]);
        if (name !== 'member' && name !== 'message' && name !== 'read') continue;
        const { chat_id: chat, kind, author, peer, standing } = JSON.parse(json!);
        if (name === 'member') left[standing ? 'delete' : 'add'](chat);
        else if (kind === 'dm' ? ![author, peer].includes(user) : left.has(chat) || this.isOut(device, chat))
          if (author !== user) this.find(device, `its node has sent it an event of another's chat: ${json}`);
      }
    };
  }

  /** Whether every node must know that a device's user is not in a group. */
  private isOut({ person }: Device, chat: ChatId): boolean {
    const { record } = this.world;
    const room = record.rooms.find(({ id }) => id === chat);
    if (!room?.members.has(record.round) || record.losses.some(({ round }) => round === record.round)) return false;
    return !record.wasIn(room, person) && record.changesOf(room, person).length === 0 && !person.isApplicant;
  }
}
