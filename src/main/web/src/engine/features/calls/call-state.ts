/** Derives the state of a call from its invitation, its responses and the time. All functions are pure. */
import type { Address, Answer, CountedResponse, Time } from '../../../model';
import { concat, hex, Reader, uint, unhex } from '../../base/bytes';
import { required } from '../../base/errors';
import { MINUTE } from '../../base/time';
import { DECLINE, type Invitation, PRESENCE, TIME_BYTES } from './format';

export const MAX_PEOPLE = 6;
export const RING_MS = MINUTE;
/** A presence expires this long after its last heartbeat. */
export const PRESENCE_MS = 3 * MINUTE;
/** How far a claimed time may be ahead of its record's. Nodes tolerate this much clock skew. */
const MAX_SKEW_MS = 30_000;

/** The states in the order of their numbers. `moved`: the device has left for a concurrent call in the same chat. */
const STATES = ['left', 'joined', 'moved'] as const;

export interface Presence {
  readonly user: Address;
  /** A random id that is new for each join. */
  readonly device: string;
  readonly state: (typeof STATES)[number];
  readonly joinedAt: Time;
  readonly updatedAt: Time;
}

export interface CallState {
  /** `ringing` and `declined` occur only in dialogs. `merged`: the caller has joined a concurrent call instead. */
  readonly status: 'ringing' | 'ongoing' | 'ended' | 'missed' | 'declined' | 'merged';
  /** Each person's latest join, earliest first. */
  readonly presences: readonly Presence[];
  /** The presences that have neither left nor expired. */
  readonly present: readonly Presence[];
  /** The time from the second person's join until only one was left; 0 if nobody has answered. */
  readonly durationMs: number;
  /** When the state changes without a further record; `Infinity` for never. */
  readonly expiresAt: Time;
}

interface CallRecords {
  readonly invitation: Invitation;
  readonly caller: Address;
  /** The time of the invitation's record. */
  readonly time: Time;
  readonly responses?: readonly CountedResponse[] | undefined;
  readonly isDialog: boolean;
}

export const isActive = ({ status }: CallState): boolean => status === 'ringing' || status === 'ongoing';

/** Orders concurrent calls. The newest takes precedence, since even members who were just added can read it. */
export const byPrecedence = (a: Invitation, b: Invitation): number =>
  b.time - a.time || Number(a.device > b.device) - Number(a.device < b.device);

export const encodePresence = ({ device, state, joinedAt, updatedAt }: Omit<Presence, 'user'>): Answer => ({
  kind: PRESENCE,
  subKey: device,
  payload: hex(concat(uint(STATES.indexOf(state), 1), uint(joinedAt, TIME_BYTES), uint(updatedAt, TIME_BYTES))),
});

function decodePresence({ author, subKey, payload, time }: CountedResponse): Presence {
  const reader = new Reader(unhex(payload));
  const readTime = (): Time => Math.min(reader.uint(TIME_BYTES), time + MAX_SKEW_MS);
  const state = STATES[reader.uint(1)] ?? 'left';
  return { user: author, device: subKey, state, joinedAt: readTime(), updatedAt: readTime() };
}

const byJoin = (a: Presence, b: Presence): number => a.joinedAt - b.joinedAt || (a.device < b.device ? -1 : 1);

/** Returns all joins, earliest first. */
function joinsOf({ invitation: { device }, caller, responses = [] }: CallRecords, start: Time): Presence[] {
  const joins = responses.filter(({ kind }) => kind === PRESENCE).map(decodePresence);
  if (!joins.some(one => one.user === caller && one.device === device))
    joins.push({ user: caller, device, state: 'joined', joinedAt: start, updatedAt: start });
  return joins.sort(byJoin);
}

function durationOf(joins: readonly Presence[], latest: readonly Presence[], start: Time): number {
  const answer = joins.find(({ user }) => user !== required(joins[0], 'presence').user);
  if (!answer) return 0;
  const lastRecord = Math.max(...latest.map(({ updatedAt }) => updatedAt));
  // A device that has crashed sends no leave, so it counts until its presence has expired.
  const ends = latest.map(one => Math.min(lastRecord, one.updatedAt + (one.state === 'joined' ? PRESENCE_MS : 0)));
  return Math.max(0, required(ends.sort((a, b) => b - a)[1], 'presence') - Math.max(start, answer.joinedAt));
}

/** @param mayTakePart whether somebody is still in the chat, and not blocked */
export function callStateOf(
  records: CallRecords,
  now: Time,
  mayTakePart: (user: Address) => boolean = () => true,
): CallState {
  const { invitation, caller, responses, isDialog } = records;
  const start = Math.min(invitation.time, records.time + MAX_SKEW_MS);
  const joins = joinsOf(records, start);
  const presences = [...new Map(joins.map(one => [one.user, one])).values()].sort(byJoin);
  const isAnswered = presences.length > 1;
  const expiryOf = ({ updatedAt }: Presence): Time =>
    isDialog && !isAnswered ? start + RING_MS : updatedAt + PRESENCE_MS;
  const present = presences.filter(one => one.state === 'joined' && expiryOf(one) > now && mayTakePart(one.user));

  const status = (): CallState['status'] => {
    if (isAnswered) return present.length >= (isDialog ? 2 : 1) ? 'ongoing' : 'ended';
    if (isDialog && responses?.some(({ kind, author }) => kind === DECLINE && author !== caller)) return 'declined';
    if (present.length > 0) return isDialog ? 'ringing' : 'ongoing';
    return required(presences[0], 'presence').state === 'moved' ? 'merged' : 'missed';
  };
  const expiresAt = Math.min(...present.map(expiryOf));
  return { status: status(), presences, present, durationMs: durationOf(joins, presences, start), expiresAt };
}
