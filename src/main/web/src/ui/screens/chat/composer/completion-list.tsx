/** The composer's autocomplete list, and its highlights for mentions. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Written } from '../../../../model';
import { PersonFlag } from '../../../components/flag';
import { Icon } from '../../../components/icon';
import { t } from '../../../shared/texts';
import { Name } from '../../../widgets/people/person';
import { COMPLETION_LIST, type Option, optionId } from '../../../widgets/text/completion';
import type { Writing } from './use-writing';

/** Lists mentions or commands. The focus stays in the field, so that a phone keeps its keyboard open. */
export function CompletionList({ writing: { completion, active, choose } }: { writing: Writing }): JSX.Element | null {
  useLayoutEffect(() => void document.getElementById(optionId(active))?.scrollIntoView({ block: 'nearest' }), [active]);
  if (!completion) return null;
  return (
    <ul
      id={COMPLETION_LIST}
      class="completion-list"
      role="listbox"
      aria-label={completion.label ?? t('mention.list')}
      onMouseDown={event => event.preventDefault()}
    >
      {completion.options.map((option, index) => (
        <li id={optionId(index)} role="option" aria-selected={index === active} onClick={() => choose(index)}>
          <OptionContent {...option} />
        </li>
      ))}
    </ul>
  );
}

function OptionContent({ text, person, command }: Option): JSX.Element {
  if (person) {
    return (
      <>
        <PersonFlag person={person} size={28} />
        <Name person={person} />
      </>
    );
  }
  return (
    <>
      <Icon name={command ? 'keyboard' : 'group'} />
      <span class="row-label">
        <bdi class="name">{command?.name ?? text}</bdi>
        <small class="truncated" dir="auto">
          {command?.description ?? t('mention.all')}
        </small>
      </span>
    </>
  );
}

/** Tints the mentions in the field before it. It is a transparent copy of the text that lies on top. */
export function MentionMarks({ written: { text, mentions } }: { written: Written }): JSX.Element {
  const copy = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const field = copy.current!.previousElementSibling!;
    const follow = (): void => void (copy.current!.scrollTop = field.scrollTop);
    follow();
    field.addEventListener('scroll', follow);
    return () => field.removeEventListener('scroll', follow);
  }, [text]);
  return (
    <div ref={copy} class="mention-marks" dir="auto" aria-hidden="true">
      {mentions.map(({ start, end }, index) => [
        text.slice(mentions[index - 1]?.end, start),
        <span>{text.slice(start, end)}</span>,
      ])}
      {text.slice(mentions.at(-1)?.end)}{' '}
    </div>
  );
}
