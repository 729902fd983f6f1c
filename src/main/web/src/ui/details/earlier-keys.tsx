import type { JSX } from 'preact';
import type { Chat, Person } from '../../model';
import { Button } from '../components/button';
import { ErrorMessage } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { focusComposer } from '../shared/focus';
import { Name } from '../shared/person';
import { ELEMENT, richText, t } from '../shared/texts';
import { date } from '../shared/time';
import { hasMouse } from '../shared/viewport';
import { useKeyOffer } from './use-key-offer';

/** Asks the user whether to share earlier messages. An attacker with a stolen account can request them too. */
export function KeyRequestPrompt({ chat, person }: { chat: Chat; person: Person }): JSX.Element {
  const { busy, count, offer, problem, run } = useKeyOffer(chat, { askedBy: person.address });
  const clickable = useClickGuard();
  const answer = async (work: Promise<void>): Promise<void> => {
    await work;
    // The prompt disappears with the focused button. On a phone, focusing the field would open the keyboard.
    if (hasMouse) focusComposer();
  };
  const share = (): void => (offer ? void run(() => answer(offer.give(person.address))) : count());
  const hasNothing = offer?.messages === 0;
  return (
    <div class="history-request stack">
      <div role="status">
        <p>{richText(t('history.asked', { author: ELEMENT }), <Name person={person} />)}</p>
        {offer && (
          <small>
            {hasNothing
              ? t('history.nothing')
              : t('history.warning', { count: offer.messages, date: date(offer.since) })}
          </small>
        )}
      </div>
      <ErrorMessage of={problem} />
      <div class="button-pair">
        <Button compact onClick={() => void answer(chat.refuseKeys(person.address))}>
          {t(hasNothing ? 'history.ok' : 'history.notNow')}
        </Button>
        {!hasNothing && (
          <Button compact look="soft" disabled={busy || !clickable} onClick={share}>
            {t(problem ? 'history.retry' : 'history.give')}
          </Button>
        )}
      </div>
    </div>
  );
}
