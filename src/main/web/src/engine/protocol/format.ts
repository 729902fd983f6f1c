/**
 * The interface by which a feature encodes a structured value in a text. A client without the feature shows only the
 * text.
 */
import type { Answer, Extensions, FormatLabels, ResponseNames } from '../../model';

export interface ExtendedText {
  readonly text: string;
  readonly extensions?: Extensions | undefined;
  readonly files?: readonly unknown[] | undefined;
  readonly forwarded?: boolean | undefined;
}

/** A feature's codec. All functions must be pure, since the store and the service worker call them too. */
export interface TextFormat<Value> {
  /** Returns undefined if the text does not have this format, or is malformed. */
  decode(text: ExtendedText): Value | undefined;
  encode(value: Value): { readonly text: string; readonly extensions: Extensions };
  /** One line for the list of chats, quotes and notifications. */
  preview(value: Value): string;
  /** Names a text in the reader's language, which follows the preview in the list of chats and in notifications. */
  label?(value: Value): keyof FormatLabels;
  readonly isEditable: boolean;
  readonly responses?: ResponseRules<Value>;
}

export interface ResponseKind {
  readonly name: keyof ResponseNames;
  /** Whether the response changes the text's state for everybody. Only its author and the group's admins may do that. */
  readonly isAmendment?: true;
  /** Whether the response stops counting when its author leaves the network, as a promise to come does. */
  readonly endsWithDeparture?: true;
}

interface ResponseRules<Value> {
  /** The kinds of response that this feature defines, by their numbers. */
  readonly kinds: Readonly<Record<number, ResponseKind>>;
  /** Hashes the content that a response refers to. A response with another hash is ignored. */
  hash(value: Value): string;
  /** Validates the kind, the sub-key and the payload, before sending and before counting. */
  allows(value: Value, answer: Answer): boolean;
  /** Applies those of the valid responses that change the words. They are given oldest first. */
  amend?(value: Value, responses: readonly Answer[]): Value;
}
