/**
 * Recognizes one emoji by its form. It uses fixed ranges and no Unicode tables, so that clients of any age agree, also
 * about emoji that are newer than they are.
 */
import { utf8 } from '../../base/bytes';

const MAX_BYTES = 64;

const SYMBOL =
  '[\\xa9\\xae\\u203c\\u2049\\u2122\\u2139\\u2194-\\u21aa\\u231a-\\u23ff\\u24c2\\u25aa-\\u27bf\\u2934\\u2935' +
  '\\u2b05-\\u2b55\\u3030\\u303d\\u3297\\u3299\\u{1f000}-\\u{1f1e5}\\u{1f200}-\\u{1faff}]' +
  '\\ufe0f?[\\u{1f3fb}-\\u{1f3ff}]?';
const JOINED = `${SYMBOL}(?:\\u200d${SYMBOL}){0,3}`;
const KEYCAP = '[0-9#*]\\ufe0f?\\u20e3';
const COUNTRY = '[\\u{1f1e6}-\\u{1f1ff}]{2}';
const REGION = '\\u{1f3f4}[\\u{e0030}-\\u{e007a}]{3,7}\\u{e007f}';
const ONE = new RegExp(`^(?:${JOINED}|${KEYCAP}|${COUNTRY}|${REGION})$`, 'u');

export const isOneEmoji = (text: string): boolean => ONE.test(text) && utf8(text).length <= MAX_BYTES;

/** Removes the variation selectors, which keyboards add or leave out for the same emoji. */
export const withoutSelectors = (emoji: string): string => emoji.replaceAll('\ufe0f', '');
