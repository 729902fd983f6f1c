import { type MarkedText, plain } from '../../engine/protocol/conversation/markdown';
import type { Mention } from '../../model';
import { withoutReportLink } from '../../report-link';
import { nameOf } from './person';

export const ALL = '@all';

/** The label of a mention. It is never the author's text, which could name somebody else. */
export const labelOf = ({ person }: Mention): string => (person ? `@${nameOf(person)}` : ALL);

/** A message without its markers, for previews, quotes and notifications. */
export const plainText = (content: MarkedText<Mention>): string => withoutReportLink(plain(content, labelOf));

/** A message with its markers, but without the text that its mentions hide. */
export const textToCopy = (content: MarkedText<Mention>): string => plain({ ...content, markdown: false }, labelOf);
