/** The user's secrets for encrypted messages, as his devices keep and renew them. */
import { equal, hex, random, unhex } from './bytes';
import { Cache } from './cache';
import { type InboxKey, inboxKey, next, type UserSecret } from './e2ee/keys';
import type { SecretLine } from './store/documents';

const DAY = 86_400_000;
/** Messages are kept for 30 days and up to the end of one, and a sender may have been offline for a week. */
const FORGET_AFTER = 38 * DAY;
export const RENEW_AFTER = 7 * DAY;
const MAX_STEPS = 1_000;

const secretOf = ({ epoch, secret }: SecretLine): UserSecret => ({ epoch, secret: unhex(secret) });

/** Begins a line of secrets; `epoch` is that of the secret. */
export const lineOf = ({ epoch, secret }: UserSecret): SecretLine => ({ epoch, secret: hex(secret), latest: epoch, announced: [] });

export const newLine = (epoch: number): SecretLine => lineOf({ epoch, secret: random(32) });

/** A key as an identity announces it. */
interface Announced {
  readonly epoch: number;
  readonly key: Uint8Array;
}

const derived = new Cache<string, readonly InboxKey[]>(100);

/** The keys of all epochs that the line still opens. */
export const keysOf = (line: SecretLine): readonly InboxKey[] =>
  derived.of(`${line.secret} ${line.latest - line.epoch}`, () => {
    const keys: InboxKey[] = [];
    for (let secret = secretOf(line); secret.epoch <= line.latest; secret = next(secret)) keys.push(inboxKey(secret));
    return keys;
  });

/** The newest key of the line: the one that is announced. */
export const presentKey = (line: SecretLine): InboxKey => keysOf(line).at(-1)!;

/** How many epochs lie between a secret and the one that has this public key; undefined if it does not follow. */
function stepsTo(key: Uint8Array, from: UserSecret): number | undefined {
  let secret = from;
  for (let step = 0; step <= MAX_STEPS; step++) {
    if (equal(inboxKey(secret).public, key)) return step;
    secret = next(secret);
  }
  return undefined;
}

/** The line moved on to the key that was announced at `ts`, with its number; undefined if that does not follow from it. */
export function follow(line: SecretLine, { epoch, key }: Announced, ts: number): SecretLine | undefined {
  const steps = stepsTo(key, secretOf(line));
  if (steps === undefined) return undefined;
  const moved = steps > line.latest - line.epoch ? passed(line, steps - (line.latest - line.epoch), ts) : line;
  // Words don't tell of which epoch they are.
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

/** The secrets that messages can still need; `now` is a time that a node has just confirmed. */
export function forgetOld(lines: readonly SecretLine[], now: number): SecretLine[] {
  return lines
    .filter(({ replaced }) => replaced === undefined || now - replaced < FORGET_AFTER)
    .map(line => {
      let kept = line;
      while (kept.announced.length > 0 && now - kept.announced[0]! >= FORGET_AFTER) {
        const { epoch, secret } = next(secretOf(kept));
        kept = { ...kept, epoch, secret: hex(secret), announced: kept.announced.slice(1) };
      }
      return kept;
    });
}

/** Whether a message was sealed to a key that a new beginning had replaced more than a day before. */
export const isOutdated = (lines: readonly SecretLine[], key: Uint8Array, time: number): boolean =>
  lines.some(line => line.replaced !== undefined && time - line.replaced > DAY && keysOf(line).some(own => equal(own.public, key)));
