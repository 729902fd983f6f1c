/** The model's extension points for the features in the registry. It depends on none of them. */
import type { Address, Time } from './values';

/** The encoded items of a message that the core does not interpret, in base64. Features decode them. */
export type Extensions = string;

/** A bot's buttons. Only the feature that shows them parses `rows`. */
export interface EncodedKeyboard {
  /** 0 for an inline keyboard; the other kinds replace the chat's reply keyboard. */
  readonly kind: number;
  /** JSON, in base64. */
  readonly rows: string;
}

/** The content of a response, such as a vote. The feature that owns the kind defines the other fields. */
export interface Answer {
  /** The kind of response, from 0 to 255. */
  readonly kind: number;
  /** Up to 16 bytes in hex, such as a date. A user has one response for each kind and sub-key. */
  readonly subKey: string;
  /** The feature-specific payload, in hex. */
  readonly payload: string;
  /** Words that do not fit into the payload. */
  readonly text?: string | undefined;
}

export interface CountedResponse extends Answer {
  readonly author: Address;
  readonly own: boolean;
  /** The signed time. For a response in the outbox, it is later than every signed time. */
  readonly time: Time;
}

/** The API of each feature in the open chat. A feature declares its member by module augmentation. */
export interface ChatFeatures {}

/** The API of each feature that spans the user's chats, declared by module augmentation. */
export interface UserFeatures {}

/** The keys of the texts that formats use as labels, declared by module augmentation. */
export interface FormatLabels {}

/** The kinds of response by name, declared by module augmentation. Each needs the text `notSent.<name>`. */
export interface ResponseNames {}
