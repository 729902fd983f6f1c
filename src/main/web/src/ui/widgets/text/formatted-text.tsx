/** Renders Markdown and mentions as elements. No part of a message is ever read as HTML. */
import type { ComponentChildren, JSX } from 'preact';
import {
  type Block,
  blocksOf,
  BOLD,
  CODE,
  ITALIC,
  type MarkedText,
  type Run,
  STRIKE,
} from '../../../engine/protocol/conversation/markdown';
import type { Mention } from '../../../model';
import { IconButton } from '../../components/button';
import { copyText } from '../../components/clipboard';
import type { Span } from '../../shared/find-words';
import { labelOf } from '../../shared/plain-text';
import { t } from '../../shared/texts';
import { tidyBlocks } from './folding';
import { LinkifiedText } from './linkified-text';
import { MentionOf } from './mention';

const TAGS = [
  [CODE, 'code'],
  [STRIKE, 's'],
  [ITALIC, 'em'],
  [BOLD, 'strong'],
] as const;

interface Formatted {
  readonly blocks: readonly Block<Mention>[];
  /** The texts of all runs, with a line break between blocks. */
  readonly text: string;
}

const textOf = ({ runs }: Block<Mention>): string => runs.map(({ text }) => text).join('');

export function format(content: MarkedText<Mention>): Formatted {
  const named = blocksOf(content).map(block => ({
    ...block,
    runs: block.runs.map(run => (run.mention ? { ...run, text: labelOf(run.mention) } : run)),
  }));
  const blocks = tidyBlocks(named);
  return { blocks, text: blocks.map(textOf).join('\n') };
}

/** Shows the first `length` characters of `text`. `marked` are parts of `text` too. */
export function formattedText({ blocks }: Formatted, length: number, marked: readonly Span[]): JSX.Element {
  let offset = 0;
  const showRun = ({ text, styles, mention }: Run<Mention>): ComponentChildren => {
    const start = offset;
    offset += text.length;
    if (start >= length) return null;
    const inRun = marked.filter(([from, to]) => from < offset && to > start);
    const inner = mention ? (
      <MentionOf mention={mention}>{inRun.length > 0 ? <mark>{text}</mark> : text}</MentionOf>
    ) : (
      <LinkifiedText
        text={text.slice(0, length - start)}
        isCut={offset > length}
        marked={inRun.map(([from, to]) => [from - start, to - start])}
      />
    );
    return TAGS.reduce((all, [style, Tag]) => (styles & style ? <Tag>{all}</Tag> : all), inner);
  };

  const shown: ComponentChildren[] = [];
  let items: JSX.Element[] | undefined;
  for (const block of blocks) {
    if (offset >= length) break;
    const runs = block.runs.map(showRun);
    offset++;
    if (block.kind === 'item') {
      if (!items) shown.push(<span role="list">{(items = [])}</span>);
      items.push(
        <span role="listitem">
          <span>{block.label} </span>
          <span>{runs}</span>
        </span>,
      );
      continue;
    }
    items = undefined;
    if (block.kind === 'code') shown.push(<CodeBlock block={block}>{runs}</CodeBlock>);
    else if (block.kind === 'quote')
      shown.push(
        <span class="block-quote" role="blockquote">
          {runs}
        </span>,
      );
    else shown.push(runs.length > 0 ? runs : <span class="blank-line" />);
  }
  return <>{shown}</>;
}

/** A code block with a button that copies all of it, even if only its beginning is shown. */
function CodeBlock({ block, children }: { block: Block<Mention>; children: ComponentChildren }): JSX.Element {
  return (
    <span class="code-block" dir="ltr">
      {block.label && <small>{block.label}</small>}
      <code tabIndex={0}>{children}</code>
      <IconButton icon="copy" label={t('message.copyCode')} onClick={() => void copyText(textOf(block))} />
    </span>
  );
}
