/** The chats of a run. */
import type { ChatAddress } from 'engine/store/documents';
import type { ChatId } from 'model';
import type { Person } from '../histories/record';

export interface Room {
  readonly id: ChatId;
  readonly name: string;
  readonly kind: 'group' | 'dm';
  /** The current honest members. */
  readonly members: Set<Person>;
  /** What the attacker is there, or has been. She is an admin only of the groups that she has founded. */
  readonly attackerRole: 'admin' | 'member' | 'stranger';
}

export const addressOf = ({ id, kind, members }: Room): ChatAddress => ({
  id,
  kind,
  peer: kind === 'dm' ? [...members][0]!.address : undefined,
});
