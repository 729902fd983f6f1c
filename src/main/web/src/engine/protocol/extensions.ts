/** Applies the registered formats to a text, so that no caller needs to know a feature. */
import type { Answer, Extensions, FormatLabels } from '../../model';
import { FORMATS } from '../../registry/formats';
import type { ExtendedText, ResponseKind, TextFormat } from './format';

/** The first format that can decode the text applies. */
function decode(text: ExtendedText): { format: TextFormat<unknown>; value: unknown } | undefined {
  if (!text.extensions) return undefined;
  for (const format of FORMATS) {
    const value = format.decode(text);
    if (value !== undefined) return { format, value };
  }
  return undefined;
}

export const hasFormat = (text: ExtendedText): boolean => decode(text) !== undefined;

export const isEditable = (text: ExtendedText): boolean => decode(text)?.format.isEditable ?? true;

export const isAmendable = (text: ExtendedText): boolean => decode(text)?.format.responses?.amend !== undefined;

/** Returns the words of a text after its valid responses, such as a new title. */
export function amendedText(text: ExtendedText, responses: readonly Answer[]): string {
  const { format, value } = decode(text) ?? {};
  return format?.responses?.amend ? format.encode(format.responses.amend(value, responses)).text : text.text;
}

/** Returns the one-line preview of a text in a registered format; undefined for an ordinary text. */
export function formatPreview(text: ExtendedText): string | undefined {
  const decoded = decode(text);
  return decoded?.format.preview(decoded.value);
}

export function formatLabel(text: ExtendedText): keyof FormatLabels | undefined {
  const decoded = decode(text);
  return decoded?.format.label?.(decoded.value);
}

/** Returns the extensions that affect what the user sees, without unknown and malformed items. */
export function knownExtensions(text: ExtendedText): Extensions | undefined {
  const decoded = decode(text);
  return decoded?.format.encode(decoded.value).extensions;
}

/** The validity conditions for responses to one text, such as the votes on a poll. */
export interface Question {
  readonly hash: string;
  allows(answer: Answer): boolean;
}

/** Returns the conditions for responses to a text; undefined if it accepts none. */
export function questionOf(text: ExtendedText): Question | undefined {
  const { format, value } = decode(text) ?? {};
  const rules = format?.responses;
  return rules && { hash: rules.hash(value), allows: answer => rules.allows(value, answer) };
}

export const responseKind = (kind: number): ResponseKind | undefined =>
  FORMATS.map(({ responses }) => responses?.kinds[kind]).find(Boolean);
