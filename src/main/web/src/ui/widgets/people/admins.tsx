import type { JSX } from 'preact';
import { ErrorMessage } from '../../components/action';
import { PersonFlag } from '../../components/flag';
import { Card, Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { Name } from './person';
import { useStartChat } from './start-chat';

const MAX_SHOWN = 10;

/** Lists the network's admins, so that a member can open a chat with one. */
export function Admins({ onOpened }: { onOpened?: () => void }): JSX.Element {
  const { colleagues } = useParley();
  const { value, problem } = useLoad(() => colleagues.find({ adminsOnly: true, limit: MAX_SHOWN }), []);
  const chat = useStartChat(onOpened);
  return (
    <>
      {!!value?.total && (
        <Card label={t('network.askAdmin')}>
          {value.colleagues.map(({ person }) => (
            <Row
              key={person.address}
              picture={<PersonFlag person={person} size={36} />}
              label={<Name person={person} marks />}
              arrow
              onClick={() => chat.start(person.address)}
            />
          ))}
        </Card>
      )}
      <ErrorMessage of={problem ?? chat.problem} />
    </>
  );
}
