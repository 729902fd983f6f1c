import type { JSX } from 'preact';
import { Logo } from '../../components/flag';
import { Icon } from '../../components/icon';
import { Card, Row } from '../../components/row';
import { appName } from '../../shared/app-name';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';

const number = (step: number): JSX.Element => <span class="step-number">{step}</span>;

/** The steps for installing the web client on an iPhone. `afterwards` says what to do in the app. */
export function InstallSteps({ afterwards }: { afterwards?: string }): JSX.Element {
  return (
    <Card>
      <Row picture={number(1)} label={t('install.share')} detail={t('install.share.detail')}>
        <Icon name="share" />
      </Row>
      <Row picture={number(2)} label={t('install.add')} detail={t('install.add.detail')}>
        <Icon name="addToHome" />
      </Row>
      <Row picture={number(3)} label={t('install.open', { name: appName(useParley()) })} detail={afterwards}>
        <Logo size={22} />
      </Row>
    </Card>
  );
}
