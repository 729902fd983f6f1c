import type { JSX } from 'preact';
import { Button } from '../components/button';
import { copyText } from '../shared/clipboard';
import { t } from '../shared/texts';

/** A link may come from anybody, and this text goes into a shell. */
const quoted = (url: string): string => `'${url.replaceAll("'", '%27')}'`;

/** The command with which a new node joins a network. */
export function NodeCommand({ url }: { url: string }): JSX.Element {
  const command = `parley node --join ${quoted(url)}`;
  return (
    <>
      <code class="inset" dir="ltr">
        {command}
      </code>
      <Button look="main" icon="copy" onClick={() => void copyText(command)}>
        {t('join.server.copy')}
      </Button>
    </>
  );
}
