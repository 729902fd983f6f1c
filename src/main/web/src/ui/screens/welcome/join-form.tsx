import { createContext, type JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { LinkPreview } from '../../../network';
import { Button } from '../../components/button';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { Strip } from '../../components/strip';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { closeLink, isCreatingAccount, type OpenedLink } from '../../shared/opened-link';
import { route, startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { useNewcomer } from './newcomer';
import { useNameCheck } from './use-name-check';

/** The name of a network whose operator has not chosen one. */
const UNNAMED = 'Parley';

/** Opens the sign-in, for a visitor without an account. */
export const SignInAction = createContext<(() => void) | undefined>(undefined);

/** The button that joins, below the fields that a newcomer or a network's first admin fills in. */
export function JoinForm({ link, preview }: { link: OpenedLink; preview: LinkPreview }): JSX.Element {
  const parley = useParley();
  const isNewcomer = parley.phase.value === 'welcome';
  const isFirst = preview.isFirst === true;
  const newcomer = useNewcomer(preview.replaces);
  const [networkName, setNetworkName] = useState(preview.title === UNNAMED ? '' : preview.title);
  // Ask a former member for their name, which a new device could not download.
  const [needsName] = useState(preview.isReturn && !parley.me.value?.name);
  const [typedName, setTypedName] = useState('');
  const name = isNewcomer ? newcomer.name : typedName.trim();
  const nameCheck = useNameCheck(link.code, name);
  const signIn = useContext(SignInAction);
  const join = async (): Promise<void> => {
    const from = route.peek();
    await nameCheck.requireFree();
    isCreatingAccount.value = isNewcomer;
    try {
      if (isNewcomer) await newcomer.prepare();
      const founding = { name: networkName.trim() === preview.title ? undefined : networkName.trim() };
      const chat = await parley.joining.join(link.code, name || undefined, {
        founding: isFirst ? founding : undefined,
        replaces: preview.replaces?.address,
      });
      closeLink(parley);
      // The chats appear before a slow join has finished, and the user may have gone on from there.
      if (route.peek() !== from && route.peek().at !== 'list') return;
      if (preview.leadsTo === 'replacement' && parley.me.value?.lockOut)
        return startOver({ at: 'settings', page: 'lost' });
      startOver(chat ? { at: 'chat', chat } : { at: 'list' });
      if (!chat && !isFirst && !isNewcomer && !preview.joined && !preview.needsApproval)
        showToast(t('join.done', { title: preview.title }));
    } finally {
      isCreatingAccount.value = false;
    }
  };
  const remedy = nameCheck.isRefused && signIn && (
    <Button look="soft" onClick={signIn}>
      {t('join.isYou')}
    </Button>
  );
  return (
    <Form action={actionOf(preview)} input={name} remedy={remedy} onSubmit={join}>
      {isNewcomer && newcomer.fields}
      {needsName && (
        <Field
          label={t('welcome.name')}
          required
          maxLength={64}
          value={typedName}
          onInput={typed => setTypedName(typed.trimStart())}
        />
      )}
      {isFirst && (
        <Field
          label={t('join.first.name')}
          required
          maxLength={64}
          value={networkName}
          onInput={typed => setNetworkName(typed.trimStart())}
        />
      )}
      {isFirst && !isNewcomer && parley.conversations.value.length > 0 && <Strip>{t('join.first.restore')}</Strip>}
      {isNewcomer && parley.connection.value.origin === 'exposed' && <Strip>{t('welcome.exposed')}</Strip>}
    </Form>
  );
}

/** The longest title to show on the join button, so that it does not wrap. */
const SHORT_TITLE = 24;

function actionOf(preview: LinkPreview): string {
  const { leadsTo, title, joined } = preview;
  if (preview.isFirst || preview.replacesAccount || leadsTo === 'replacement') return t('welcome.continue');
  if (preview.isReturn) return t('join');
  if (leadsTo === 'person') return t('paste.start');
  if (joined) return t(leadsTo === 'network' ? 'welcome.continue' : 'join.open');
  if (preview.needsApproval) return t('approval.ask');
  return title && title.length <= SHORT_TITLE ? t('join.go', { title }) : t('join');
}
