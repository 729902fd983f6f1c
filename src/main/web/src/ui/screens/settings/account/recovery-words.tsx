import { Fragment, type JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Me } from '../../../../model';
import { wordsIn } from '../../../../word-list';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { copyText } from '../../../components/clipboard';
import { Confirm } from '../../../components/confirm';
import { Icon } from '../../../components/icon';
import { Page } from '../../../components/page';
import { Strip } from '../../../components/strip';
import { useClickGuard } from '../../../shared/click-guard';
import { useParley } from '../../../shared/context';
import { requestPasskey } from '../../../shared/passkey';
import { t } from '../../../shared/texts';
import { useLoad } from '../../../shared/use-load';
import { usePrint } from '../../../shared/use-print';
import { Reauthenticated } from './reauthentication';

interface Words {
  readonly all: readonly string[];
  readonly isSecond: boolean;
}

/** Shows the words until the user has written them down. After that, only a passkey can show them. */
export function RecoveryWords({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  const { value: unsaved, problem, reload } = useLoad(() => parley.account.words(), [me.saved]);
  const [seen, setSeen] = useState<string>();
  const [isConfirming, setConfirming] = useState(false);
  const [ofPasskey, setOfPasskey] = useState<string>();
  const text = unsaved?.first ?? unsaved?.second ?? ofPasskey;
  const words = text ? { all: wordsIn(text), isSecond: text === unsaved?.second } : undefined;
  const Gate = text === ofPasskey ? Fragment : Reauthenticated;
  const showOfPasskey = (unlocked: string): void => {
    setOfPasskey(unlocked);
    setSeen(unlocked);
  };
  const forget = async (): Promise<void> => {
    await parley.account.confirmWords(text!);
    setOfPasskey(undefined);
    reload();
  };
  return (
    <Page title={t('words')}>
      <ErrorMessage of={problem} />
      {words && (
        <Gate>
          <p class="page-intro quiet">{t(words.isSecond ? 'words.second' : 'words.text')}</p>

          <CoveredWords
            key={words.isSecond}
            words={words}
            isUncovered={text === ofPasskey}
            onShow={() => setSeen(text)}
          />
          <Strip>{t('words.warning')}</Strip>
          {/* The button scrolls with the words. In a fixed footer, it would make a clipped list look complete. */}
          <div class="words-buttons stack">
            <Button look="main" disabled={seen !== text} onClick={() => setConfirming(true)}>
              {t('words.written')}
            </Button>
          </div>
        </Gate>
      )}
      {unsaved && !words && (
        <>
          <p class="page-intro quiet">{t(me.passkey ? 'words.passkey' : 'words.gone')}</p>
          {me.passkey && <BehindPasskey id={me.passkey.id} onUnlock={showOfPasskey} />}
        </>
      )}

      {isConfirming && (
        <Confirm
          title={t('words')}
          text={t('words.check.text')}
          action={t('lost.finish')}
          onConfirm={forget}
          onClose={() => setConfirming(false)}
        />
      )}
    </Page>
  );
}

function BehindPasskey({ id, onUnlock }: { id: string; onUnlock: (words: string) => void }): JSX.Element {
  const { account } = useParley();
  const { problem, run } = useAction();
  const unlock = async (): Promise<void> => {
    const passkey = await requestPasskey(id);
    if (passkey) onUnlock(await account.wordsOfPasskey(passkey));
  };
  return (
    <div class="words-area stack">
      <Cover onShow={() => void run(unlock)} />
      <ErrorMessage of={problem} />
    </div>
  );
}

function Cover({ onShow }: { onShow: () => void }): JSX.Element {
  const clickable = useClickGuard();
  return (
    <div class="card words-cover stack centered">
      <Icon name="eye" />

      <Button look="soft" disabled={!clickable} onClick={onShow}>
        {t('words.show')}
      </Button>
    </div>
  );
}

interface CoveredProps {
  words: Words;
  /** Whether the recovery words are initially visible, because the user has just requested them. */
  isUncovered: boolean;
  onShow: () => void;
}

/** Shows the recovery words, and hides them when the window loses the focus. */
function CoveredWords({ words, isUncovered, onShow }: CoveredProps): JSX.Element {
  const [shown, setShown] = useState(isUncovered);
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
        <Cover onShow={show} />
      )}
    </div>
  );
}

function WordList({ words: { all } }: { words: Words }): JSX.Element {
  return (
    <ol class="word-list" lang="en" dir="ltr" translate={false}>
      {all.map((word, index) => (
        <li>
          <small>{index + 1}</small> <span class="name">{word}</span>
        </li>
      ))}
    </ol>
  );
}

function Printout({ words }: { words: Words }): JSX.Element {
  return (
    <>
      <h1>{t(words.isSecond ? 'words.printSecond' : 'words.printTitle')}</h1>
      <WordList words={words} />
    </>
  );
}
