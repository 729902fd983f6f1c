import type { JSX } from 'preact';
import type { Chat, Message } from '../../../../model';
import { ErrorMessage } from '../../../components/action';
import { Button } from '../../../components/button';
import { PersonFlag } from '../../../components/flag';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { usePaging } from '../../../components/use-paging';
import { useParley } from '../../../shared/context';
import { t } from '../../../shared/texts';
import { useLoad } from '../../../shared/use-load';
import { currentOf } from '../../../widgets/messages/current';
import { Name } from '../../../widgets/people/person';

interface Props {
  chat: Chat;
  message: Message;
  action: { readonly label: string; run(): void } | undefined;
  onClose: () => void;
}

export function Reactors({ chat, message, action, onClose }: Props): JSX.Element {
  const me = useParley().me.value?.address;
  const { value, problem } = useLoad(() => chat.reactors(message.id), [currentOf(chat, message)?.reactions]);
  const [shown, end] = usePaging(value ?? []);
  const act = (): void => {
    onClose();
    action!.run();
  };
  return (
    <Sheet title={t('reaction.list')} text={value?.length === 0 && t('reaction.none')} onClose={onClose}>
      {action && (
        <Button look="soft" onClick={act}>
          {action.label}
        </Button>
      )}
      {shown.length > 0 && (
        <Card>
          {shown.map(({ person, emoji }) => (
            <Row
              key={person.address}
              picture={<PersonFlag person={person} size={36} />}
              label={
                person.address === me ? <span class="name">{t('message.you')}</span> : <Name person={person} marks />
              }
            >
              <span class="reactor-emoji">{emoji}</span>
            </Row>
          ))}
          {end}
        </Card>
      )}
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
