import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Button, IconButton } from '../components/button';
import { FlagOf, Logo } from '../components/flag';
import { Icon } from '../components/icon';
import { useParley } from '../shared/context';
import { nameOf } from '../shared/person';
import { startOver } from '../shared/route';
import { columns } from '../shared/viewport';
import { t } from './texts';

const showChats = (): void => startOver({ at: 'list' });

/** The title of the page, the ways out of it, and whose account asks the node. */
export function OperatorBar(): JSX.Element {
  const me = useParley().me.value!;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const isNarrow = columns.value === 1;
  const account = t('bar.account', { name: nameOf(me) });
  return (
    <header class="bar">
      {isNarrow ? <IconButton icon="back" label={t('bar.back')} onClick={showChats} /> : <Logo />}
      <h1 ref={heading} tabIndex={-1}>
        {t('bar.title')}
      </h1>
      {!isNarrow && (
        <Button compact icon="chat" onClick={showChats}>
          {t('bar.back')}
        </Button>
      )}
      <a class="icon-button" href="docs" target="_blank" aria-label={t('bar.docs')} title={t('bar.docs')}>
        <Icon name="help" />
      </a>
      <span role="img" aria-label={account} title={account}>
        <FlagOf address={me.address} size={32} />
      </span>
    </header>
  );
}
