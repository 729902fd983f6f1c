/**
 * The Markdown subset of messages. Its grammar is in docs/protocol/conversation.md.
 *
 * The result is flat: a list of blocks, each a list of runs. There is no link syntax: clients detect URLs in the text,
 * so a link always shows its target.
 */
import { type Block, MarkdownParser, type Range, STRIKE } from './markdown-parser';

export { type Block, BOLD, CODE, ITALIC, type Range, type Run, STRIKE } from './markdown-parser';

/** A text that would have more blocks and runs than this is shown as typed. */
export const MAX_ELEMENTS = 500;

export interface MarkedText<M extends Range> {
  readonly text: string;
  readonly markdown?: boolean;
  readonly mentions?: readonly M[];
}

const asTyped = <M extends Range>(text: string, mentions: readonly M[]): Block<M>[] => [
  new MarkdownParser(text, mentions).asTyped(),
];

/** Parses a text as Markdown. Markers inside a mention are ordinary characters. */
export function parse<M extends Range>(text: string, mentions: readonly M[] = []): Block<M>[] {
  const blocks = new MarkdownParser(text, mentions).parse();
  const elements = blocks.reduce((sum, { runs }) => sum + 1 + runs.length, 0);
  return elements <= MAX_ELEMENTS ? blocks : asTyped(text, mentions);
}

/** The blocks of any message: parsed if it says that it is Markdown, else as typed. */
export const blocksOf = <M extends Range>({ text, markdown, mentions = [] }: MarkedText<M>): Block<M>[] =>
  markdown ? parse(text, mentions) : asTyped(text, mentions);

/** Whether parsing changes how the text is shown. Only then is it sent as Markdown. */
export const isUsedIn = (text: string): boolean =>
  parse(text).some(({ kind, runs }) => kind !== 'text' || runs.some(({ styles }) => styles !== 0));

/** Whether a line that is added to the text would be part of a code block. */
export const endsInCodeBlock = (text: string): boolean => new MarkdownParser(text, []).endsInCodeBlock();

/**
 * Strips the Markdown markers, for previews, quotes, notifications and search. With `label` the result is for display:
 * mentions are replaced, and strikethrough keeps its tildes so that the meaning is preserved.
 */
export function plain<M extends Range>(marked: MarkedText<M>, label?: (mention: M) => string): string {
  if (!marked.markdown && !(label && marked.mentions?.length)) return marked.text;
  const lines = blocksOf(marked).map(block => {
    const texts = block.runs.map(({ text, mention, styles }) => {
      const words = mention && label ? label(mention) : text;
      return label && styles & STRIKE ? `~${words}~` : words;
    });
    return (block.kind === 'item' ? `${block.label} ` : '') + texts.join('');
  });
  return lines.join('\n');
}
