/** The user's encryption secrets, and their rotation on the user's devices. */
import { equal, hex, random, unhex } from '../bytes';
import { Cache } from '../cache';
import { type InboxKey, inboxKey, next, type UserSecret } from './keys';
import type { SecretLine } from '../store/documents';

const DAY = 86_400_000;
/** Nodes keep a message for up to one day more than they say, and a sender may have been offline for a week. */
const EXTRA_DAYS = 8;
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

export const newLine = (epoch: number): SecretLine => lineOf({ epoch, secret: random(32) });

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

const passed = (line: SecretLine, epochs: number, ts: number): SecretLine => ({
  ...line,
  latest: line.latest + epochs,
  announced: [...line.announced, ...Array.from({ length: epochs }, () => ts)],
});

/** The line as it is after the next epoch was announced. */
export const renewed = (line: SecretLine, ts: number): SecretLine => passed(line, 1, ts);

/**
 * Drops the secrets that no message needs any more.
 * @param now a time that a node has just confirmed
 * @param keptDays how long nodes keep messages
 */
export function forgetOld(lines: readonly SecretLine[], now: number, keptDays: number): SecretLine[] {
  const forgetAfter = (keptDays + EXTRA_DAYS) * DAY;
  return lines
    .filter(({ replaced }) => replaced === undefined || now - replaced < forgetAfter)
    .map(line => {
      let kept = line;
      while (kept.announced.length > 0 && now - kept.announced[0]! >= forgetAfter) {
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
