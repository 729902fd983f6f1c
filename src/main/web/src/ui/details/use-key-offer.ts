import { useEffect, useState } from 'preact/hooks';
import type { Address, Chat, KeyOffer } from '../../model';
import { type Action, useAction } from '../shared/action';

interface Options {
  askedBy?: Address;
  /** An offer that is already counted. */
  prepared?: KeyOffer;
}

/** Counts the earlier messages that the user could share. Nothing is shared yet. `count` tries again after a failure. */
export function useKeyOffer(chat: Chat, { askedBy, prepared }: Options): Action & { offer?: KeyOffer; count(): void } {
  const [offer, setOffer] = useState(prepared);
  const action = useAction();
  const count = (): void => void action.run(async () => setOffer(await chat.offerKeys(askedBy)));
  useEffect(() => {
    if (!prepared) count();
  }, []);
  return { ...action, offer, count };
}
