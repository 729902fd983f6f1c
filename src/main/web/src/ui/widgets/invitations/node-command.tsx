import { Fragment, type JSX } from 'preact';
import { Button } from '../../components/button';
import { copyText } from '../../components/clipboard';
import { t } from '../../shared/texts';

/** Quotes an untrusted URL for a shell, which prevents command injection. */
export const quoted = (url: string): string => `'${url.replaceAll("'", '%27')}'`;

/** A command for a shell, with a button that copies it. */
export function Command({ text }: { text: string }): JSX.Element {
  return (
    <>
      <code class="inset" dir="ltr">
        {text.split(' ').map((word, index) => (
          <Fragment key={index}>
            {index > 0 && ' '}
            <span>{word}</span>
          </Fragment>
        ))}
      </code>
      <Button look="main" icon="copy" onClick={() => void copyText(text)}>
        {t('join.server.copy')}
      </Button>
    </>
  );
}

/** The command with which a new node joins a network. The Debian package runs the node itself, and asks for the link. */
export function NodeCommand({ url }: { url: string }): JSX.Element {
  return (
    <>
      <Command text={`parley node --join ${quoted(url)}`} />
      <small class="centered">{t('join.server.package')}</small>
      <Button look="soft" onClick={() => void copyText(url)}>
        {t('invite.copyShort')}
      </Button>
    </>
  );
}
