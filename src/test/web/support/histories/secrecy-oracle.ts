/** Looks for a text where no screen shows it: in how it was sent, in notifications, and on the devices' disks. */
import { DAY, HOUR, MINUTE } from 'engine/base/time';
import { TEXT } from 'engine/protocol/content';
import type { Time } from 'model';
import { nameIn } from './app';
import type { Entry } from './corpus';
import type { Device } from './device';
import type { Guarantees } from './guarantees';
import { isKeyOf, type Text } from './record';
import type { Finding } from './verdict';
import type { View } from './view';
import type { World } from './world';

/** An admin's delete can be undone for 7 days, and a device retries a failed erasure a day later. */
const ERASED_WITHIN_MS = 8 * DAY;
/** How long after a text's end a device may take to erase it. */
const SWEEP_MS = 5 * MINUTE;

/** How much of the disk a finding quotes before and after the text. */
const CONTEXT_CHARS = 150;

const isAttempt = ({ content }: Entry): boolean => content?.type === TEXT;

export class SecrecyOracle {
  /** When a verdict first found a text deleted for a member's device, if all later ones did too. */
  private readonly deletedSince = new Map<Device, Map<Text, Time>>();

  constructor(private readonly world: World) {}

  /** Later members may get a shared key, and nodes delete a record only by its `until`. */
  checkSent(text: Text): Finding[] {
    const { room, name } = text;
    const records = this.world.corpus.recordsOf(text);
    const attempts = records.filter(isAttempt);
    const isTimed = ({ content }: Entry) => content?.type === TEXT && content.timer !== undefined;
    return records.flatMap(record => {
      const { wire, key, content, device } = record;
      const leak = (what: string): Finding => ({ kind: 'leaked', device, room, text, what: `it sent ${name} ${what}` });
      const originals = isAttempt(record) ? [record] : attempts;
      const mustDisappear = originals.length > 0 && originals.every(isTimed);
      const latestEnd = content?.type === TEXT ? wire.ts + (content.timer ?? 0) * 1_000 + HOUR : Infinity;
      if (key?.shared && (mustDisappear || !room.hasHistory)) return leak('with a shared key');
      return mustDisappear && !(wire.until && wire.until < latestEnd) ? leak(`with the end ${wire.until}`) : [];
    });
  }

  checkNotifications({ device, room }: View, guarantees: Guarantees): Finding[] {
    const { record } = this.world;
    const { person } = device;
    return device.notifications
      .filter(({ chat, round }) => chat === room.id && round === record.round)
      .flatMap(({ message, time, isDeleted }): Finding[] => {
        const text = record.texts.get(nameIn(message) ?? '');
        const blocks = record.blocks.filter(
          one =>
            one.device.person === person && isKeyOf(one.person, message.author.address) && one.round === record.round,
        );
        const isBlocked =
          blocks.some(one => one.device === device && one.done && one.done.time + 1_000 < time) &&
          blocks.every(one => one.isBlocked || one.time > time);
        if (isBlocked)
          return [{ kind: 'block', device, room, text, what: 'it has notified of a blocked person’s text' }];
        return text && (isDeleted || guarantees.isForbidden(text, person))
          ? [{ kind: 'leaked', device, room, text, what: `it has notified of ${text.name}` }]
          : [];
      });
  }

  /** @param disk what `App.storedText` has returned */
  checkDisk(view: View, disk: string, text: Text, guarantees: Guarantees, isMember: boolean): Finding[] {
    const { device, room } = view;
    // The notice of a cancellation has the title of its event.
    const reason =
      !view.texts.has(text.name) && !text.isEvent && this.reasonToErase(text, device, guarantees, isMember);
    if (!reason) return [];
    const at = disk.search(`"${text.name}[" ]`);
    const traces = [
      at >= 0 && disk.slice(Math.max(0, at - CONTEXT_CHARS), at + CONTEXT_CHARS),
      ...this.world.corpus
        .recordsOf(text)
        .map(({ wire }) => disk.includes(`"msg_id":"${wire.msg_id}"`) && `the signed copy of ${wire.msg_id}`),
    ];
    const trace = traces.find(Boolean);
    return trace ? [{ kind: 'leaked', device, room, text, what: `${text.name} ${reason}, but it has ${trace}` }] : [];
  }

  private reasonToErase(text: Text, device: Device, guarantees: Guarantees, isMember: boolean): string | undefined {
    const now = this.world.clock.now();
    const author = text.device.person;
    const attempts = this.world.corpus.recordsOf(text).filter(isAttempt);
    if (attempts.length > 0 && attempts.every(({ wire: { until = Infinity } }) => until + SWEEP_MS < now))
      return 'has disappeared';

    const deletes = isMember ? text.deletes.filter(one => !guarantees.exemptionOfChange(one, text, device.person)) : [];
    if (deletes.some(one => !one.isPurge && one.device.person === author && author.formerKeys.length === 0))
      return 'was deleted by its author';
    const since = this.deletedSince.getOrInsert(device, new Map());
    if (deletes.length === 0) since.delete(text);
    else if (since.getOrInsert(text, now) + ERASED_WITHIN_MS < now) return 'was deleted over a week ago';
    return undefined;
  }
}
