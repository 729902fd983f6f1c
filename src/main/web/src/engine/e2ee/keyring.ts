/** The user's encryption secrets, and their rotation on the user's devices. */
import { equal, hex, unhex } from '../bytes';
import { Cache } from '../cache';
import { type InboxKey, inboxKey, next, type UserSecret } from './keys';
import type { SecretLine } from '../store/documents';

const DAY = 86_400_000;
/** For how long a replaced key may still be used: a sender may have been offline for a week. */
export const OUTDATED_KEY_MS = 8 * DAY;
/** Those messages get the usual time that nodes keep them to reach this device. */
const FORGET_AFTER_MS = 30 * DAY + OUTDATED_KEY_MS;
export const RENEW_AFTER = 7 * DAY;
const MAX_STEPS = 1_000;

const secretOf = ({ epoch, secret }: SecretLine): UserSecret => ({ epoch, secret: unhex(secret) });

/** Starts a line (a chain of secrets) with this secret and its epoch. */
export const lineOf = ({ epoch, secret }: UserSecret): SecretLine => ({
  epoch,
  secret: hex(secret),
  latest: epoch,
  announced: [],
});

/** A key as an identity announces it. */
interface Announced {
  readonly epoch: number;
  readonly key: Uint8Array;
}

const derived = new Cache<string, readonly InboxKey[]>(100);

/** The keys of all epochs that the line still has. */
export const keysOf = (line: SecretLine): readonly InboxKey[] =>
  derived.of(`${line.secret} ${line.latest - line.epoch}`, () => {
    const keys: InboxKey[] = [];
    for (let secret = secretOf(line); secret.epoch <= line.latest; secret = next(secret)) keys.push(inboxKey(secret));
    return keys;
  });

/** The newest key of the line: the one that is announced. */
export const presentKey = (line: SecretLine): InboxKey => keysOf(line).at(-1)!;

/** The number of epochs from a secret to the one with this public key; undefined if the key is not derived from it. */
function stepsTo(key: Uint8Array, from: UserSecret): number | undefined {
  let secret = from;
  for (let step = 0; step <= MAX_STEPS; step++) {
    if (equal(inboxKey(secret).public, key)) return step;
    secret = next(secret);
  }
  return undefined;
}

/**
 * Advances the line to the key announced at `ts`, and adopts its epoch; undefined if that key is not derived from the
 * line.
 */
export function follow(line: SecretLine, { epoch, key }: Announced, ts: number): SecretLine | undefined {
  const steps = stepsTo(key, secretOf(line));
  if (steps === undefined) return undefined;
  const moved = steps > line.latest - line.epoch ? passed(line, steps - (line.latest - line.epoch), ts) : line;
  // Recovery words don't contain the epoch, so it may need a correction.
  const shift = epoch - steps - line.epoch;
  return shift === 0 ? moved : { ...moved, epoch: moved.epoch + shift, latest: moved.latest + shift };
}

function leadsTo(from: SecretLine, to: SecretLine): boolean {
  for (let step = 0, secret = secretOf(from); step <= MAX_STEPS; step++, secret = next(secret))
    if (hex(secret.secret) === to.secret) return true;
  return false;
}

/** Whether one line derives from the other, or both are missing. */
export function isSameLine(a: SecretLine | undefined, b: SecretLine | undefined): boolean {
  return a && b ? leadsTo(a, b) || leadsTo(b, a) : a === b;
}

const passed = (line: SecretLine, epochs: number, ts: number): SecretLine => ({
  ...line,
  latest: line.latest + epochs,
  announced: [...line.announced, ...Array.from({ length: epochs }, () => ts)],
});

/** Advances a line whose last epoch is not known to the highest that it can have had. */
export const upTo = (line: SecretLine, epoch: number, ts: number): SecretLine =>
  passed(line, Math.max(0, Math.min(epoch - line.latest, MAX_STEPS)), ts);

/** The line as it is after the next epoch was announced. */
export const renewed = (line: SecretLine, ts: number): SecretLine => passed(line, 1, ts);

/** When the newest of the secrets that `forgetOld` would drop was replaced; undefined if it would drop none. */
export function dueForForgetting(lines: readonly SecretLine[], now: number): number | undefined {
  const due = lines
    .flatMap(({ replaced, announced }) => {
      const kept = announced.findIndex(time => now - time < FORGET_AFTER_MS);
      return [...announced.slice(0, kept < 0 ? undefined : kept), replaced ?? now];
    })
    .filter(time => now - time >= FORGET_AFTER_MS);
  return due.length > 0 ? Math.max(...due) : undefined;
}

/**
 * Drops the secrets that were replaced long ago. What they open must have been fetched.
 * @param now a time that a node has confirmed
 */
export function forgetOld(lines: readonly SecretLine[], now: number): SecretLine[] {
  return lines
    .filter(({ replaced }) => replaced === undefined || now - replaced < FORGET_AFTER_MS)
    .map(line => {
      let kept = line;
      while (kept.announced.length > 0 && now - kept.announced[0]! >= FORGET_AFTER_MS) {
        const { epoch, secret } = next(secretOf(kept));
        kept = { ...kept, epoch, secret: hex(secret), announced: kept.announced.slice(1) };
      }
      return kept;
    });
}

/** Whether a message was encrypted for a key that a key reset had replaced more than a day earlier. */
export const isOutdated = (lines: readonly SecretLine[], key: Uint8Array, time: number): boolean =>
  lines.some(
    line =>
      line.replaced !== undefined && time - line.replaced > DAY && keysOf(line).some(own => equal(own.public, key)),
  );
