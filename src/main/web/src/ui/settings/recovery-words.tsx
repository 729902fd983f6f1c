import { type JSX, render } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Me } from '../../model';
import { Button } from '../components/button';
import { Icon } from '../components/icon';
import { Page } from '../components/page';
import { Card } from '../components/row';
import { Strip } from '../components/strip';
import { ErrorMessage, useAction } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { copyText } from '../shared/clipboard';
import { useParley } from '../shared/context';
import { putOffReminder, WORDS_PER_KEY } from '../shared/recovery-words';
import { back } from '../shared/route';
import { t } from '../shared/texts';
import { BackupRow } from './page-rows';

interface Words {
  readonly all: readonly string[];
  /** An account that came from a backup file lacks the words of its signing key. */
  readonly isPartial: boolean;
}

/** The keys as words to write down. They hide when the window loses the focus. */
export function RecoveryWords({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  const [words, setWords] = useState<Words>();
  const [seen, setSeen] = useState(false);
  const { problem, run } = useAction();
  useEffect(() => {
    void run(async () => {
      const { address, encryption } = await parley.account.words();
      setWords({ all: [...address, ...encryption], isPartial: address.length === 0 });
    });
  }, []);
  const markSaved = async (): Promise<void> => {
    if (await run(() => parley.account.markSaved())) back();
  };
  const remindLater = (): void => {
    putOffReminder(parley);
    back();
  };
  // They follow the list: fixed below it, they would make a list that is cut off look complete.
  const buttons = !me.saved && words?.isPartial === false && (
    <div class="words-buttons stack">
      <Button look="main" disabled={!seen} onClick={() => void markSaved()}>
        {t('words.written')}
      </Button>
      <Button onClick={remindLater}>{t('words.later')}</Button>
    </div>
  );
  return (
    <Page title={t('words')}>
      <ErrorMessage of={problem} />
      {words && (
        <>
          <p class="page-intro quiet">
            {words.isPartial ? t('words.partial') : t('words.text', { count: words.all.length })}
          </p>
          {words.isPartial && (
            <Card>
              <BackupRow />
            </Card>
          )}
          {words.all.length > 0 && <CoveredWords words={words} onShow={() => setSeen(true)} />}
          <Strip>
            <b>{t('words.never')}</b> {t('words.warning')}
          </Strip>
          {me.key === 'wallet' && <small class="page-intro">{t('words.wallet')}</small>}
          {buttons}
        </>
      )}
    </Page>
  );
}

function CoveredWords({ words, onShow }: { words: Words; onShow: () => void }): JSX.Element {
  const clickable = useClickGuard();
  const [shown, setShown] = useState(false);
  const area = useRef<HTMLDivElement>(null);
  const print = usePrint();
  useEffect(() => {
    const hide = (): void => {
      if (area.current!.contains(document.activeElement)) area.current!.focus({ preventScroll: true });
      setShown(false);
    };
    addEventListener('blur', hide);
    return () => removeEventListener('blur', hide);
  }, []);
  const show = (): void => {
    area.current!.focus({ preventScroll: true });
    setShown(true);
    onShow();
  };
  return (
    <div class="words-area stack" ref={area} role="group" aria-label={t('words')} tabIndex={-1}>
      {shown ? (
        <>
          <div class="card">
            <WordList words={words} />
          </div>
          <div class="button-pair">
            <Button look="soft" icon="copy" onClick={() => void copyText(words.all.join(' '))}>
              {t('words.copy')}
            </Button>
            <Button look="soft" icon="print" onClick={() => print(<Printout words={words} />)}>
              {t('words.print')}
            </Button>
          </div>
        </>
      ) : (
        <div class="card words-cover stack centered">
          <Icon name="eye" />
          <p>{t('words.covered')}</p>
          <Button look="soft" disabled={!clickable} onClick={show}>
            {t('words.show')}
          </Button>
        </div>
      )}
    </div>
  );
}

function WordList({ words: { all, isPartial } }: { words: Words }): JSX.Element {
  return (
    <ol class="word-list" lang="en" dir="ltr" translate={false}>
      {all.map((word, index) => (
        <li>
          <small>{index + 1 + (isPartial ? WORDS_PER_KEY : 0)}</small> <span class="name">{word}</span>
        </li>
      ))}
    </ol>
  );
}

function Printout({ words }: { words: Words }): JSX.Element {
  return (
    <>
      <h1>{t('words.printTitle')}</h1>
      <WordList words={words} />
    </>
  );
}

/**
 * Prints something in place of the page. It stays in the document, unseen, as long as the component does: the print
 * dialog takes the window's focus, and phones lay out the paper only after that.
 */
function usePrint(): (content: JSX.Element) => void {
  const [paper] = useState(() => Object.assign(document.createElement('div'), { className: 'printout' }));
  useEffect(() => () => paper.remove(), []);
  return content => {
    render(content, document.body.appendChild(paper));
    window.print();
  };
}
