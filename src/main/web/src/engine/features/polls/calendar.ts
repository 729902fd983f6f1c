/** An event as an iCalendar file (RFC 5545). */
import type { MessageId, Time } from '../../../model';
import { utf8 } from '../../base/bytes';
import { clean } from '../../protocol/names';
import type { PollEvent } from './format';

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

/**
 * @param id the message's id, which lets a calendar deduplicate the event
 * @param written when the message was written
 */
export function calendarOf(id: MessageId, written: Time, title: string, { start, minutes }: PollEvent): string {
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Parley//EN',
    'BEGIN:VEVENT',
    `UID:${id}`,
    `DTSTAMP:${utc(written)}`,
    `DTSTART:${utc(start)}`,
    ...(minutes > 0 ? [`DTEND:${utc(start + minutes * 60_000)}`] : []),
    `SUMMARY:${escape(title)}`,
    'END:VEVENT',
    'END:VCALENDAR',
  ];
  return lines.map(line => `${fold(line)}\r\n`).join('');
}
