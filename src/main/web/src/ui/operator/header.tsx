import type { JSX } from 'preact';
import { Logo } from '../components/flag';
import { replace } from '../shared/route';
import { t } from './texts';

/** The same header as on the documentation pages. */
export function SiteHeader(): JSX.Element {
  const toChat = (event: Event): void => {
    event.preventDefault();
    replace({ at: 'list' });
  };
  return (
    <header class="site">
      <a class="wordmark" href="./" onClick={toChat}>
        <Logo />
        <span>Parley</span>
      </a>
      <nav aria-label={t('site')}>
        <a href="./" onClick={toChat}>
          {t('chat')}
        </a>
        <a href="docs">{t('docs')}</a>
        <a href="#operator" aria-current="page">
          {t('operator')}
        </a>
      </nav>
    </header>
  );
}
