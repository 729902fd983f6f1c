/**
 * Converts the rows of database version 8 (1.0.0-rc.1) as they are read. A schema upgrade cannot rewrite them, since a
 * locked database is encrypted. The old shapes are frozen, so this module depends on no feature.
 */
import type { MessageId } from '../../model';
import { base64, concat, hex, uint } from '../base/bytes';
import { required } from '../base/errors';
import {
  DELETE,
  EDIT,
  MOVED,
  REACTION,
  type Response,
  RESPONSE,
  type PUBLICATION,
  type RESTORE,
  type Text,
  TEXT,
  TIMER,
} from '../protocol/content';
import { encodeItem, type Markup, NOTHING } from '../protocol/items';
import type { Change, DocumentType, Outgoing, Person } from './documents';

interface OldVote {
  readonly options?: readonly number[];
  readonly pollHash?: string;
}

interface OldPoll {
  readonly several: boolean;
  readonly event?: { readonly start: number; readonly minutes: number };
}

interface OldOutgoing
  extends Omit<Outgoing, 'content'>, Pick<Text, 'text' | 'replyTo' | 'forwarded' | 'timer' | 'files'>, OldVote {
  readonly type: Exclude<Outgoing['content']['type'], typeof RESTORE | typeof PUBLICATION>;
  readonly control: string;
  readonly targets?: readonly MessageId[];
  readonly markup?: Markup;
  readonly poll?: OldPoll;
}

function responseOf(target: MessageId, { options = [], pollHash = '' }: OldVote): Response {
  const mask = options.reduce((bits, option) => bits | (1 << option), 0);
  return { type: RESPONSE, target, kind: 0, subKey: '', hash: pollHash, payload: hex(uint(mask, 2)) };
}

function extensionsOf({ several, event }: OldPoll): string {
  const time = event ? encodeItem(12, concat(uint(event.start, 8), uint(event.minutes, 4))) : NOTHING;
  return base64(concat(encodeItem(11, uint(Number(several), 1)), time));
}

function contentOf(old: OldOutgoing): Outgoing['content'] {
  const { type, text, control, markup, replyTo, files, forwarded, timer, poll, targets = [] } = old;
  switch (type) {
    case TEXT:
      return { type, text, ...markup, replyTo, files, forwarded, timer, extensions: poll && extensionsOf(poll) };
    case REACTION:
      return { type, target: required(targets[0], 'target'), emoji: text };
    case RESPONSE:
      return responseOf(required(targets[0], 'target'), old);
    case EDIT:
      return { type, target: required(targets[0], 'target'), text, ...markup };
    case DELETE:
      return { type, targets };
    case TIMER:
      return { type, seconds: timer ?? 0 };
    case MOVED:
      return { type, text, control };
  }
}

function upgradeOutgoing(stored: Outgoing | OldOutgoing): Outgoing {
  if ('content' in stored) return stored;
  const { id, chat, time, announced, uploaded, withdraws, signed, first, attempts, problem } = stored;
  return {
    id,
    chat,
    time,
    announced,
    uploaded,
    withdraws,
    signed,
    first,
    attempts,
    problem,
    content: contentOf(stored),
  };
}

type OldPerson = Person & { readonly formerName?: NonNullable<Person['formerNames']>[number] };

const upgradePerson = ({ formerName, ...person }: OldPerson): Person =>
  formerName ? { ...person, formerNames: [formerName, ...(person.formerNames ?? [])] } : person;

export function upgradeDocument(type: DocumentType, stored: unknown): unknown {
  if (type === 'outgoing') return upgradeOutgoing(stored as Outgoing);
  return type === 'person' ? upgradePerson(stored as OldPerson) : stored;
}

const isOldVote = (change: Change): change is Change & { content: OldVote & { target: MessageId } } =>
  'pollHash' in change.content;

/** Upgrades the changes of a message, or those that wait for one. */
export function upgradeChanges<Row extends { readonly changes?: readonly Change[] | undefined }>(row: Row): Row {
  if (!row.changes?.some(isOldVote)) return row;
  const changes = row.changes.map(one =>
    isOldVote(one) ? { ...one, content: responseOf(one.content.target, one.content) } : one,
  );
  return { ...row, changes };
}
