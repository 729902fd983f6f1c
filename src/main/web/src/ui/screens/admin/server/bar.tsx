import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Button, IconButton } from '../../../components/button';
import { Rename } from '../../../components/confirm';
import { Logo } from '../../../components/flag';
import { Icon } from '../../../components/icon';
import { present } from '../../../components/modal';
import { useParley } from '../../../shared/context';
import { chatText, t } from '../../../shared/operator-texts';
import { back, startOver } from '../../../shared/route';
import { columns } from '../../../shared/viewport';

const showChats = (): void => startOver({ at: 'list' });

/** The top bar of the operator's dashboard: its title and navigation. */
export function OperatorBar({ isServerPage }: { isServerPage: boolean }): JSX.Element {
  const parley = useParley();
  const network = !isServerPage && parley.network.value?.role === 'admin' ? parley.network.value : undefined;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [isServerPage]);
  const isNarrow = columns.value === 1;
  const rename = (): void =>
    present(close => (
      <Rename
        title={t('bar.rename')}
        label={chatText('details.name')}
        name={network!.name}
        onRename={async name => (await parley.admin()).rename(name)}
        onClose={close}
      />
    ));
  return (
    <header class="bar">
      {isServerPage ? (
        <IconButton icon="back" label={chatText('back')} onClick={back} />
      ) : isNarrow ? (
        <IconButton icon="back" label={chatText('list.back')} onClick={showChats} />
      ) : (
        <Logo />
      )}
      <div class="board-title">
        <h1 ref={heading} tabIndex={-1} class={network && 'truncated'}>
          {network ? <bdi class="name">{network.name}</bdi> : chatText('advanced.server')}
        </h1>
      </div>
      {network && <IconButton icon="edit" label={t('bar.rename')} onClick={rename} />}
      {!isNarrow && (
        <Button compact icon="chat" onClick={showChats}>
          {chatText('list.back')}
        </Button>
      )}
      <a class="icon-button" href="docs" target="_blank" aria-label={t('bar.docs')} title={t('bar.docs')}>
        <Icon name="help" />
      </a>
    </header>
  );
}
