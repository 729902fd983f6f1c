import type { JSX } from 'preact';
import { othersIn } from '../../../engine/features/events/format';
import { clean } from '../../../engine/protocol/names';
import { t } from '../../shared/texts';
import type { MemberProps } from '../feature';
import { listOf } from './describe';
import { useEvents } from './use-events';

/** Names the children and guests whom a member answers for in this group. */
export function MemberParty({ chat, person }: MemberProps): JSX.Element | null {
  const { result: parties } = useEvents(all => all.parties(chat.id));
  const names = othersIn(parties?.get(person.address) ?? []).map(clean);
  return names.length > 0 ? <p>{t('event.party.for', { names: listOf(names) })}</p> : null;
}
