import type { JSX } from 'preact';
import { Button } from '../components/button';
import { Sheet } from '../components/sheet';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { closeLink, type OpenedLink } from './opened-link';
import { useLinkView } from './preview';

/** Asks a user who has an account whether to join by a link. */
export function JoinSheet({ link }: { link: OpenedLink }): JSX.Element {
  const parley = useParley();
  const { kind, picture, lead, title, text, body } = useLinkView(link, 72);
  const close = (): void => closeLink(parley);
  const top = (
    <>
      {picture}
      {lead}
    </>
  );
  return (
    <Sheet title={title} picture={top} text={text} onClose={close}>
      <p class="visually-hidden" role="status">
        {kind !== 'loading' && title}
      </p>
      {body}
      <Button onClick={close}>{t(kind === 'refused' ? 'close' : 'cancel')}</Button>
    </Sheet>
  );
}
