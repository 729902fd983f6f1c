import type { JSX } from 'preact';
import type { Address } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { Button } from '../../components/button';
import { FlagOf } from '../../components/flag';
import { Page } from '../../components/page';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { usePerson } from '../../shared/use-person';
import { Name } from '../../widgets/people/person';
import { useStartChat } from '../../widgets/people/start-chat';

/** The screen for somebody's personal invite link. Nothing is sent until the user writes. */
export function Invited({ by }: { by: Address }): JSX.Element {
  const isOwn = by === useParley().me.value?.address;
  const person = usePerson(by);
  const { busy, problem, start } = useStartChat();
  return (
    <Page title={t('invited')}>
      <div class="invited card stack centered">
        <FlagOf address={by} name={person?.name} size={88} />
        <p class="invited-name">{person && <Name person={person} marks />}</p>
        <p class="quiet">{t(isOwn ? 'paste.own' : 'invited.text')}</p>
        <ErrorMessage of={problem} />
        {!isOwn && (
          <Button look="main" disabled={busy} onClick={() => start(by)}>
            {t('paste.start')}
          </Button>
        )}
      </div>
    </Page>
  );
}
