import type { JSX } from 'preact';
import { Button } from '../../components/button';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';

/** Leads to the user's largest files. */
export const FreeSpaceLink = (): JSX.Element => (
  <Button look="link" onClick={() => go({ at: 'settings', page: 'files' })}>
    {t('storage.free')}
  </Button>
);
