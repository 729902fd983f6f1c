import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { Button } from '../../components/button';
import { Sheet } from '../../components/sheet';
import { useParley } from '../../shared/context';
import { isOutside } from '../../shared/membership';
import { closeLink, type OpenedLink } from '../../shared/opened-link';
import { startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { useLinkView } from './preview';

interface Props {
  link: OpenedLink;
  /** Whether the link was already shown before sign-in. It is then shown again only if there is something to join. */
  isAfterSignIn: boolean;
}

/** Asks a user who has an account whether to join by a link. */
export function JoinSheet({ link, isAfterSignIn }: Props): JSX.Element | null {
  const parley = useParley();
  const { kind, picture, lead, title, text, body, preview } = useLinkView(link, 72);
  const close = (): void => closeLink(parley);
  const isDone = isAfterSignIn && (preview?.joined || (kind === 'refused' && !isOutside(parley)));
  useEffect(() => {
    if (!isDone) return;
    close();
    if (preview?.chat) startOver({ at: 'chat', chat: preview.chat });
  }, [isDone]);
  if (isDone || (isAfterSignIn && kind === 'loading')) return null;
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
