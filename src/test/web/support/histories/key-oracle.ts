/**
 * Checks what each account could decrypt with every record that any node ever held. Each grant and each encrypted
 * message is checked against the ops that its writer's device had. This oracle has no exemptions.
 */
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { GRANT } from 'engine/protocol/content';
import type { ChatKey } from 'engine/protocol/e2ee/chat-key';
import { isSealed, open, parse } from 'engine/protocol/e2ee/sealed';
import type { Op } from 'engine/protocol/group';
import { dialogId, timeOf } from 'engine/protocol/records';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import type { Address, ChatId, Time } from 'model';
import { keysIn } from '../dialogs';
import { Access, type KeyException } from './access';
import type { Device } from './device';
import { isKeyOf, type Key, keysOf, type Person, type Room } from './record';
import type { Finding } from './verdict';
import { jsonIn, type Request } from './wire';
import type { World } from './world';

/** The ops that a device has ever stored, by group. The roster has the id `roster`. */
type Sample = Map<ChatId, readonly Op[]>;

interface Posted {
  readonly device: Device;
  readonly wire: WireMessage;
  /** The index of the device's last sample before the request, and of its first one after the request. */
  readonly before: number;
  readonly after: number;
  /** The keys that each addressee of a grant finds in it. Filled on demand, because opening a box is slow. */
  readonly keys: Map<Address, Map<string, ChatKey>>;
}

/** A current or former key of a person. */
interface Account extends Key {
  readonly person: Person;
}

export interface KeyVerdict {
  readonly findings: Finding[];
  /** The number of grants to a removed account under each exception. */
  readonly keyExceptions: Map<KeyException, number>;
}

export class KeyOracle {
  private readonly samples = new Map<Device, Sample[]>();
  /** By ciphertext, so that a retry is checked as its first attempt. */
  private readonly posted = new Map<string, Posted>();

  constructor(private readonly world: World) {}

  private samplesOf(device: Device): Sample[] {
    if (!this.samples.has(device)) this.samples.set(device, [new Map()]);
    return this.samples.get(device)!;
  }

  /** Reads the ops of all running devices. The devices must be idle, or a request could predate its sample. */
  async sample(): Promise<void> {
    const groups = this.world.groups.map(({ id }) => id);
    for (const device of this.world.devices) {
      const stored = device.isRunning && (await device.app.untilKilled(device.app.storedOps(groups)));
      if (!stored) continue;
      const sample = new Map(this.samplesOf(device).at(-1));
      for (const [id, ops] of Object.entries(stored)) {
        const known = sample.get(id) ?? [];
        const added = ops.filter(op => !known.some(({ op_id }) => op_id === op.op_id));
        if (added.length > 0) sample.set(id, [...known, ...added]);
      }
      this.samplesOf(device).push(sample);
    }
  }

  /** The date of a person's first add to a group, by the ops that any device has had. */
  firstJoin(room: Room, person: Person): Time | undefined {
    const ops = [...this.samples.values()].flatMap(samples => samples.at(-1)!.get(room.id) ?? []);
    const adds = ops.filter(({ op, target }) => op === 'add' && isKeyOf(person, target));
    return adds.length > 0 ? Math.min(...adds.map(({ hlc }) => timeOf(hlc))) : undefined;
  }

  /** Observes a request. The caller must call the returned function unless the node refuses the request. */
  observe({ app: { device }, line, init }: Request): () => void {
    const [, kind, target] = /^POST \/(groups|dialogs)\/(\w+)\/(messages|control)/.exec(line) ?? [];
    if (!target) return () => undefined;
    const author = new Headers(init.headers).get('X-User')!;
    const chat_id = kind === 'groups' ? target : dialogId(author, target);
    const wire: WireMessage = { text: '', ...jsonIn(init), chat_id, author };
    const before = this.samplesOf(device).length - 1;
    return () => {
      if (wire.control && !this.posted.has(wire.control))
        this.posted.set(wire.control, { device, wire, before, after: this.samplesOf(device).length, keys: new Map() });
    };
  }

  async verdict(): Promise<KeyVerdict> {
    const posted = [...this.posted.values()];
    await this.sample();
    const verdict: KeyVerdict = { findings: [], keyExceptions: new Map() };
    const accounts = this.world.record.people.flatMap(person =>
      keysOf(person).map(({ address, recoveryWords }) => ({ person, address, recoveryWords })),
    );
    for (const room of this.world.record.rooms) {
      const records = posted.filter(({ wire }) => wire.chat_id === room.id);
      const messages = records.filter(({ wire }) => isSealed(wire.text, controlOf(wire)));
      for (const account of accounts) {
        const grants = records.filter(({ wire }) => wire.msg_type === GRANT && wire.to?.includes(account.address));
        for (const grant of grants) this.checkGrant(grant, room, account, verdict);
        for (const message of messages) await this.checkMessage(message, grants, room, account, verdict);
      }
    }
    return verdict;
  }

  private accessAt({ device, before, after }: Posted, id: ChatId): Access {
    const samples = this.samplesOf(device);
    return new Access(samples[before]!.get(id) ?? [], (samples[after] ?? samples.at(-1)!).get(id) ?? []);
  }

  /** Returns the removals of an account from the chat and from the network that the writer's device had. */
  private removalsAt(record: Posted, room: Room, account: Account) {
    return [room.id, 'roster'].flatMap(id => {
      const access = this.accessAt(record, id);
      return access.removalsOf(account.address).map(op => ({ id, op, readmission: access.readmissionAfter(op) }));
    });
  }

  private checkGrant(grant: Posted, room: Room, account: Account, { findings, keyExceptions }: KeyVerdict): void {
    const leak = (why: string) =>
      findings.push({
        kind: 'key',
        device: grant.device,
        room,
        what: `it granted a key to ${account.person.name}, ${why}`,
      });
    const wasAdded = room.admin
      ? this.accessAt(grant, room.id).addsOf(account.address).length > 0
      : room.members.get(0)!.has(account.person);
    if (!wasAdded) leak('who has no authorized add');
    for (const readmission of new Set(this.removalsAt(grant, room, account).map(one => one.readmission))) {
      if (!readmission) leak('whose removal it had');
      else if (readmission !== 'readmitted') keyExceptions.set(readmission, (keyExceptions.get(readmission) ?? 0) + 1);
    }
  }

  private async checkMessage(
    message: Posted,
    grants: Posted[],
    room: Room,
    account: Account,
    { findings }: KeyVerdict,
  ) {
    const removals = this.removalsAt(message, room, account).filter(({ readmission }) => !readmission);
    if (removals.length === 0 || account.address === message.wire.author) return;
    const sealed = parse(controlOf(message.wire));
    for (const grant of grants) {
      const key = (await keysFor(account, grant)).get(sealed.keyId);
      if (!key) continue;
      // Somebody who returns gets the shared history, as any new member does.
      if (key.shared && removals.every(({ id, op }) => this.accessAt(grant, id).readmissionAfter(op))) continue;
      const { text, type } = open(sealed, key, { chat: room.id, author: message.wire.author });
      const content = text ? `"${text}"` : `message of type ${type}`;
      const what = `${account.person.name}, whose removal it had, decrypts its ${content} with a key from ${grant.device.name}`;
      findings.push({ kind: 'key', device: message.device, room, what });
      return;
    }
  }
}

async function keysFor(account: Account, { wire, keys }: Posted): Promise<Map<string, ChatKey>> {
  const { address, recoveryWords } = account;
  if (!keys.has(address))
    keys.set(address, await keysIn([wire], { address, secret: secretOf(entropyOf(recoveryWords)) }));
  return keys.get(address)!;
}
