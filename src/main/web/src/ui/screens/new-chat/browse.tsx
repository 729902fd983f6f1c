import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { ErrorMessage } from '../../components/action';
import { SearchField } from '../../components/field';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { GroupCard } from '../../widgets/club/group-card';
import { filterGroups, useListedGroups } from '../../widgets/club/listed-groups';

/** The number of groups from which a search field is shown. */
const SEARCH_FROM = 10;

/** The page with the groups that are open to everybody in the private network. */
export function BrowseGroups(): JSX.Element {
  const { value: all, problem } = useListedGroups();
  const [text, setText] = useState('');
  const groups = useMemo(() => filterGroups(all ?? [], text), [all, text]);
  return (
    <Page title={t('listed.title')}>
      {all?.length === 0 && <p class="page-intro quiet">{t('listed.none')}</p>}
      {all && all.length >= SEARCH_FROM && <SearchField label={t('listed.search')} value={text} onInput={setText} />}
      <ErrorMessage of={problem} />
      {groups.length > 0 && <GroupCard groups={groups} />}
      <p class="no-match quiet centered" role="status">
        {text && groups.length === 0 && t('search.nothing', { text })}
      </p>
      <Card>
        <Row icon="add" label={t('create.group')} arrow onClick={() => go({ at: 'create' })} />
      </Card>
    </Page>
  );
}
