import type { ComponentChildren, JSX } from 'preact';
import type { Attachment, Chat, Message, Person } from '../../../model';
import { Icon } from '../../components/icon';
import { useParley } from '../../shared/context';
import { describeFiles } from '../../shared/describe-files';
import { line } from '../../shared/descriptions';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { iconOf } from '../files/file-icon';
import { colourOf, Name } from '../people/person';
import { currentOf } from './current';

/** The length to which a quote is truncated, which is more than one line can show. */
const MAX_LENGTH = 300;

interface Props {
  /** Gives the quote its colour. Quotes of the user's own words have none. */
  author: Person | undefined;
  heading: ComponentChildren;
  text: string;
  files?: readonly Attachment[] | undefined;
  onClick?: () => void;
}

/** The beginning of a message, below the name of its author. */
export function Quote({ author, heading, text, files, onClick }: Props): JSX.Element {
  const parley = useParley();
  const Box = (onClick ? 'button' : 'div') as 'button';
  return (
    <Box type={onClick && 'button'} class={author ? `quote ${colourOf(parley, author)}` : 'quote'} onClick={onClick}>
      {heading && <span class="name truncated">{heading}</span>}
      <span class="truncated" dir="auto">
        {files && (
          <>
            <Icon
              name={iconOf(files)}
              inline
              label={text === describeFiles(files) ? undefined : describeFiles(files)}
            />{' '}
          </>
        )}
        {text.slice(0, MAX_LENGTH)}
      </span>
    </Box>
  );
}

export function QuoteOf({ message, heading }: { message: Message; heading: ComponentChildren }): JSX.Element {
  const { author, own, content } = message;
  const text = line(content, nameOf(author), own);
  const files = content.type === 'text' ? content.files : undefined;
  return <Quote author={own ? undefined : author} heading={heading} text={text} files={files} />;
}

/** Shows which message a sheet is about, until the message is deleted or disappears. */
export function Preview({ chat, message }: { chat: Chat; message: Message }): JSX.Element | null {
  const current = currentOf(chat, message);
  if (!current) return null;
  return <QuoteOf message={current} heading={current.own ? t('message.you') : <Name person={current.author} />} />;
}
