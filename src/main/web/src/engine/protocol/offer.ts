/** What a node says about a link. */
import type { Address, ChatId } from '../../model';
import type { GroupKind } from './records';
import type { WireIdentity } from './wire';

/** A chat in which the link is live. */
export interface Destination {
  readonly chat_id: ChatId;
  readonly kind: GroupKind;
  readonly title: string;
  readonly members: number;
  /** The add of the link, which a join names. */
  readonly op_id: string;
  readonly for_nodes: boolean;
  /** Who joins by it waits for an admin. */
  readonly approval: boolean;
}

export interface Inviter {
  readonly address: Address;
  readonly identity?: WireIdentity | null;
}

export interface Offer {
  readonly network?: Destination | undefined;
  readonly group?: Destination | undefined;
  readonly inviter?: Inviter | undefined;
  /** The lost key whose owner the link is for. */
  readonly replaces?: Address | undefined;
  /** The removed key whose owner may use the link with a new key, as the answer to its join has said. */
  readonly returning?: Address | undefined;
}
