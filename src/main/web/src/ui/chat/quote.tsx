import type { ComponentChildren, JSX } from 'preact';
import type { Message, Person } from '../../model';
import { line } from '../shared/descriptions';
import { colourOf, nameOf } from '../shared/person';

/** More than one line can hold. */
const MAX_LENGTH = 300;

interface Props {
  /** Gives the quote its colour. Quotes of the user's own words have none. */
  author: Person | undefined;
  heading: ComponentChildren;
  text: string;
  onClick?: () => void;
}

/** The beginning of a message, below the name of its author. */
export function Quote({ author, heading, text, onClick }: Props): JSX.Element {
  const Box = (onClick ? 'button' : 'div') as 'button';
  return (
    <Box type={onClick && 'button'} class={author ? `quote ${colourOf(author)}` : 'quote'} onClick={onClick}>
      {heading && <span class="name truncated">{heading}</span>}
      <span class="truncated" dir="auto">
        {text.slice(0, MAX_LENGTH)}
      </span>
    </Box>
  );
}

export function QuoteOf({ message, heading }: { message: Message; heading: ComponentChildren }): JSX.Element {
  const { author, own, content } = message;
  return <Quote author={own ? undefined : author} heading={heading} text={line(content, nameOf(author), own)} />;
}
