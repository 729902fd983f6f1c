/** A node's description of an invite link. */
import type { Address, ChatId } from '../../model';
import type { GroupKind } from './records';
import type { WireIdentity } from './wire';

/** A chat for which the invite link is valid. */
export interface Destination {
  readonly chat_id: ChatId;
  readonly kind: GroupKind;
  readonly title: string;
  readonly members: number;
  /** The id of the op that added the invitation. A join references it. */
  readonly op_id: string;
  readonly for_nodes: boolean;
  /** Whether invitees must wait for an admin's approval. */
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
  /** The identity of that key, which the client has verified. */
  readonly replaced_identity?: WireIdentity | null | undefined;
  /** The removed key whose owner may use the link with a new key, according to the node's response to its join. */
  readonly returning?: Address | undefined;
}
