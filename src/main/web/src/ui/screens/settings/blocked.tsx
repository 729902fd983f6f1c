import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Person } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { PersonFlag } from '../../components/flag';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { nameOf } from '../../shared/person';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { ChatFlag, Name, TitleOf } from '../../widgets/people/person';

/** How many hidden groups are shown per step, since a blocked person can create any number of them. */
const STEP = 50;

/** The blocked people, and the groups to which they have added the user. */
export function Blocked(): JSX.Element {
  const parley = useParley();
  const blocked = parley.blocked.value;
  const hidden = parley.hidden.value;
  const [limit, setLimit] = useState(STEP);
  const { problem, run } = useAction();
  const unblock = async (person: Person, button: Element): Promise<void> => {
    // Move the focus away from the button, which is about to be removed.
    button.closest('.page')!.querySelector('h1')!.focus();
    if (!(await run(() => parley.people.unblock(person.address)))) return;
    showToast(t('blocked.unblocked', { name: nameOf(person) }), {
      undo: () => void parley.people.block(person.address),
    });
  };
  return (
    <Page title={t('blocked')}>
      <Card>
        {blocked.length === 0 && <Row label={<span class="quiet">{t('blocked.nobody')}</span>} />}
        {blocked.map(person => (
          <Row
            key={person.address}
            picture={<PersonFlag person={person} size={36} />}
            label={
              <span class="one-line">
                <Name person={person} />
              </span>
            }
          >
            <Button
              look="soft"
              compact
              aria-label={`${t('details.unblock')}: ${nameOf(person)}`}
              onClick={event => void unblock(person, event.currentTarget)}
            >
              {t('details.unblock')}
            </Button>
          </Row>
        ))}
      </Card>
      <ErrorMessage of={problem} />
      {hidden.length > 0 && (
        <Card label={t('blocked.groups')} hint={t('blocked.groups.text')}>
          {hidden.slice(0, limit).map(chat => (
            <Row
              key={chat.id}
              picture={<ChatFlag chat={chat} size={36} />}
              label={
                <span class="one-line">
                  <TitleOf chat={chat} />
                </span>
              }
              arrow
              onClick={() => go({ at: 'chat', chat: chat.id })}
            />
          ))}
          {hidden.length > limit && <Row icon="down" label={t('member.more')} onClick={() => setLimit(limit + STEP)} />}
        </Card>
      )}
    </Page>
  );
}
