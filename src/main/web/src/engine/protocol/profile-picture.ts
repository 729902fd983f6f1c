/** Converts the signed bytes of profile and group pictures to displayable URLs. */
import { type Content, Refusal } from '../../model';
import { MAX_PROFILE_BYTES, profilePictureIn } from '../../picture';
import { base64, equal } from '../base/bytes';
import type { Op } from './group';
import { readTerms, Term } from './terms';

/** Returns a `data:` URL; undefined if there is no picture, or it is unsafe to decode. */
export function pictureUrl(bytes: Uint8Array | undefined): string | undefined {
  const picture = bytes && profilePictureIn(bytes);
  return picture && `data:${picture.type};base64,${base64(bytes)}`;
}

/** Refuses to publish a picture that others would not show. */
export function requireValidPicture(bytes: Uint8Array | undefined): void {
  if (!bytes || profilePictureIn(bytes)) return;
  const isLarge = bytes.length > MAX_PROFILE_BYTES;
  throw new Refusal(isLarge ? { code: 'file_too_large', limit: MAX_PROFILE_BYTES } : { code: 'file_unreadable' });
}

export const pictureOfOp = ({ terms }: Op): Uint8Array => readTerms(terms).get(Term.picture) ?? new Uint8Array();

/**
 * Returns the timeline notices for the ops that change only a group's picture, by op id.
 * @param titles the authorized ops that have a title, oldest first
 */
export function pictureChanges(titles: readonly Op[]): Map<string, Content> {
  const lines = new Map<string, Content>();
  titles.forEach((op, i) => {
    const [before, picture] = [titles[i - 1], pictureOfOp(op)];
    if (before && op.title === before.title && !equal(picture, pictureOfOp(before)))
      lines.set(op.op_id, { type: 'picture', removed: picture.length === 0 });
  });
  return lines;
}
