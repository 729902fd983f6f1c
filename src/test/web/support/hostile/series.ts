/** Aims several hostile records at one target, since many attacks need records that fit together. */
import { RESPONSE, targetsOf, TEXT } from 'engine/protocol/content';
import type { Address, ChatId } from 'model';
import type { Entry } from '../histories/corpus';
import type { SeededRandom } from '../histories/seeded-random';
import { MESSAGES } from './generators';

const MAX_LENGTH = 4;
/** How many of the newest records count as recent. */
const RECENT = 4;

interface Scene {
  /** The caller adds each record to these before it takes the next aim. */
  readonly entries: readonly Entry[];
  readonly chat: ChatId;
  readonly attacker: Address;
}

export interface Aim {
  /** A key of `MESSAGES`. */
  readonly type: string;
  readonly target: Entry | undefined;
}

/**
 * Returns the message types of a seed, each as often as its weight says. A seed leaves out half of them (swarm testing),
 * so a frequent failure does not hide the others.
 */
export const typesOf = (rng: SeededRandom, among = Object.keys(MESSAGES)): string[] =>
  among.filter(type => Number(type) === TEXT || rng.oneIn(2)).flatMap(type => Array(MESSAGES[type]![0]).fill(type));

function newAim(rng: SeededRandom, type: string, { entries, chat, attacker }: Scene): Aim {
  const fitting = rng.narrow(entries, [
    [20, ({ content }) => content?.type === TEXT],
    [8, ({ wire }) => wire.chat_id === chat],
    [8, ({ hash }) => Number(type) !== RESPONSE || hash !== undefined],
    [4, ({ wire }) => wire.author !== attacker],
  ]);
  return { type, target: rng.oneIn(5) ? undefined : rng.pick(rng.oneIn(2) ? fitting.slice(-RECENT) : fitting) };
}

/** Returns the aim of one of her earlier changes. Her standing may have changed since. */
function earlierAim(rng: SeededRandom, { entries, chat, attacker }: Scene): Aim | undefined {
  const hers = entries.filter(({ wire }) => wire.author === attacker && wire.chat_id === chat);
  const { content } = rng.pick(hers.filter(one => targetsOf(one.content).length > 0)) ?? {};
  const target = entries.find(({ wire }) => wire.msg_id === targetsOf(content)[0]);
  return content && target && { type: String(content.type), target };
}

export function* series(rng: SeededRandom, types: readonly string[], scene: Scene): Generator<Aim> {
  let { type, target } = (rng.oneIn(4) && earlierAim(rng, scene)) || newAim(rng, rng.pick(types)!, scene);
  for (let left = 1 + rng.below(MAX_LENGTH); left > 0; left--) {
    yield { type, target };
    if (!rng.oneIn(3)) type = rng.pick(types)!;
    if (rng.oneIn(4)) target = scene.entries.at(-1);
  }
}
