/**
 * An event as an iCalendar file (RFC 5545). Each occurrence is an entry of its own in UTC, so a calendar needs neither
 * time zone rules nor support for exceptions from a series.
 */
import type { CountedResponse, MessageId, Time } from '../../../model';
import { utf8 } from '../../base/bytes';
import { MINUTE } from '../../base/time';
import { clean } from '../../protocol/names';
import type { Occurrence } from './occurrences';

/** The maximum length of an iCalendar line, excluding the line break. */
const LINE_BYTES = 75;

// oxlint-disable-next-line no-restricted-globals -- it formats a time, and reads no clock
const utc = (time: Time): string => new Date(time).toISOString().replace(/[-:]|\.\d+/g, '');

/** Escapes a text value, so that a title cannot inject properties such as an alarm or an attachment. */
const escape = (text: string): string => clean(text).replace(/[\\;,]/g, '\\$&');

/** Breaks a long line between two characters. The space at the start of a part says that it continues a line. */
function fold(line: string): string {
  const parts = [''];
  for (const character of line) {
    if (utf8(parts.at(-1) + character).length > LINE_BYTES) parts.push(' ');
    parts[parts.length - 1] += character;
  }
  return parts.join('\r\n');
}

interface Source {
  /** The id of the event's message. */
  readonly uid: MessageId;
  readonly created: Time;
  readonly title: string;
  readonly description?: string | undefined;
  /** The responses that have changed the title or the description. */
  readonly edits?: readonly CountedResponse[];
}

function entryOf(
  { uid, created, title, description, edits = [] }: Source,
  occurrence: Occurrence,
  now: Time,
): string[] {
  const { index, start, minutes, place, isCancelled, changes } = occurrence;
  const lastChange = [...changes, ...edits].sort((a, b) => a.time - b.time).at(-1);
  const modified = lastChange ? Math.max(created + 1, Math.min(lastChange.time, now)) : created;
  const alarm = ['BEGIN:VALARM', 'ACTION:DISPLAY', `DESCRIPTION:${escape(title)}`, 'TRIGGER:-PT1H', 'END:VALARM'];
  return [
    'BEGIN:VEVENT',
    `UID:${index === 0 ? uid : `${uid}-${index}`}`,
    // A calendar replaces an entry by one with a higher sequence number. Unlike a count of the changes, their time does
    // not depend on which of the superseded ones a device has.
    `SEQUENCE:${Math.ceil((modified - created) / 1000)}`,
    `DTSTAMP:${utc(modified)}`,
    `DTSTART:${utc(start)}`,
    ...(minutes > 0 ? [`DTEND:${utc(start + minutes * MINUTE)}`] : []),
    `SUMMARY:${escape(title)}`,
    ...(description ? [`DESCRIPTION:${description.split('\n').map(escape).join('\\n')}`] : []),
    ...(place ? [`LOCATION:${escape(place)}`] : []),
    ...(isCancelled ? ['STATUS:CANCELLED'] : ['STATUS:CONFIRMED', ...alarm]),
    'END:VEVENT',
  ];
}

export function calendarOf(source: Source, occurrences: readonly Occurrence[], now: Time): string {
  const entries = occurrences.flatMap(one => entryOf(source, one, now));
  const lines = ['BEGIN:VCALENDAR', 'VERSION:2.0', 'PRODID:-//Parley//EN', ...entries, 'END:VCALENDAR'];
  return lines.map(line => `${fold(line)}\r\n`).join('');
}
