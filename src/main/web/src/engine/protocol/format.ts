/** How a feature gives a text a structured value. A client without the feature shows only the text. */
import type { Answer, Extensions, ResponseNames } from '../../model';

export interface ExtendedText {
  readonly text: string;
  readonly extensions?: Extensions | undefined;
  readonly files?: readonly unknown[] | undefined;
}

/** All functions are pure: the store and the service worker call them too. */
export interface TextFormat<Value> {
  /** Returns undefined if the text does not have this format, or is malformed. */
  decode(text: ExtendedText): Value | undefined;
  encode(value: Value): { readonly text: string; readonly extensions: Extensions };
  /** One line for the list of chats, quotes and notifications. */
  preview(value: Value): string;
  readonly isEditable: boolean;
  readonly responses?: ResponseRules<Value>;
}

export interface ResponseRules<Value> {
  readonly kind: number;
  readonly name: keyof ResponseNames;
  /** The hash of what is answered. A response with another hash does not count. */
  hash(value: Value): string;
  /** Validates the sub-key and the payload, before sending and before counting. */
  allows(value: Value, answer: Answer): boolean;
}
