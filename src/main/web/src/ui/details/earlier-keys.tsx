import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Chat, KeyOffer, Person } from '../../model';
import { type Action, ErrorMessage, useAction } from '../shared/action';
import { Sheet } from '../components/sheet';
import { useClickGuard } from '../shared/click-guard';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { date } from '../shared/time';

/** Counts what somebody could read with the keys. Nothing is given yet. */
function useOffer(chat: Chat, person: Person): Action & { offer: KeyOffer | null } {
  const [offer, setOffer] = useState<KeyOffer | null>(null);
  const action = useAction();
  useEffect(() => void action.run(async () => setOffer(await chat.offerKeys(person.address))), []);
  return { ...action, offer };
}

/** Asks the user whether to share the keys of earlier messages. An attacker with a stolen key can request them too. */
export function KeyRequestPrompt({ chat, person }: { chat: Chat; person: Person }): JSX.Element {
  const { busy, offer, problem, run } = useOffer(chat, person);
  const clickable = useClickGuard();
  const name = nameOf(person);
  const count = offer?.messages ?? 0;
  return (
    <div class="stranger notice">
      <p role="status">
        {!offer
          ? t('they.askedKeys', { author: name })
          : t(count > 0 ? 'keys.asks' : 'keys.asksNothing', { name, count })}
      </p>
      {count > 0 && (
        <button type="button" class="main" disabled={busy || !clickable} onClick={() => void run(() => offer!.give())}>
          {t('keys.give')}
        </button>
      )}
      <button type="button" onClick={() => void chat.refuseKeys(person.address)}>
        {t('keys.notNow')}
      </button>
      {problem && <ErrorMessage of={problem} />}
    </div>
  );
}

/** Lets a group member read the messages from before they joined. */
export function GiveKeys({ chat, person, onClose }: { chat: Chat; person: Person; onClose: () => void }): JSX.Element {
  const { busy, offer, problem, run } = useOffer(chat, person);
  const clickable = useClickGuard();
  const name = nameOf(person);
  const give = async (): Promise<void> => {
    if (offer && (await run(() => offer.give()))) onClose();
  };
  return (
    <Sheet title={t('keys.let.title', { name })} onClose={onClose}>
      <p role="status">
        {offer &&
          (offer.messages > 0
            ? t('keys.let.text', { name, count: offer.messages, date: date(offer.since) })
            : t('keys.let.nothing'))}
      </p>
      <button type="button" class="main" disabled={busy || !clickable || !offer?.messages} onClick={() => void give()}>
        {t('keys.give')}
      </button>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
