import type { Parley, Problem } from '../../../model';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';

/** How an outsider gets into the network by a link of a member, who cannot admit her. */
interface Admission {
  /** The poster's URL. */
  readonly poster?: string | undefined;
  /** Without a poster, the name of the admin to ask. */
  readonly ask?: string | undefined;
}

async function loadAdmission({ links, colleagues }: Parley): Promise<Admission> {
  const poster = await links.poster();
  if (poster) return { poster };
  const admins = await colleagues.find({ adminsOnly: true, limit: 10 });
  // The user's nickname for an admin is private.
  const names = admins.colleagues.map(({ person }) => (person.bot ? '' : (person.profileName ?? person.name)));
  return { ask: names.find(Boolean) };
}

interface LoadedAdmission {
  readonly admission: Admission | undefined;
  readonly problem: Problem | null;
  /** Tells the user what the link does for outsiders. */
  readonly text: string | undefined;
  /** The confirmation of a copy, if the link is for members only. */
  readonly copied: string | undefined;
}

/** @param isNeeded false if the user's links admit people by themselves */
export function useAdmission(isNeeded: boolean): LoadedAdmission {
  const parley = useParley();
  const { value: admission, problem } = useLoad(async () => (isNeeded ? loadAdmission(parley) : undefined), [isNeeded]);
  if (!admission) return { admission, problem, text: undefined, copied: undefined };
  const { poster, ask } = admission;
  if (poster) return { admission, problem, text: t('link.withPoster'), copied: undefined };
  const text = ask ? t('link.membersOnly.ask', { name: ask }) : t('link.membersOnly');
  return { admission, problem, text, copied: t('link.membersOnly.copied') };
}
