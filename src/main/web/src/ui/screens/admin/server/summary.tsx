import type { ComponentChildren, JSX } from 'preact';
import type { Time } from '../../../../model';
import type { NodeState } from '../../../../operator';
import { chatText, t } from '../../../shared/operator-texts';
import { locale } from '../../../shared/texts';
import { bytes, duration, milliseconds, moment } from './figures';
import { peersOf, type Status, statusOf } from './peer-state';
import { type Tone, ToneIcon } from './tone';

/** The state of the node in one sentence, and its figures. */
export function Summary({ state, silentSince }: { state: NodeState; silentSince?: Time }): JSX.Element {
  const [tone, title] = silentSince ? (['alarm', t('summary.silent')] as const) : headline(state);
  const commit = state.commit_ms;
  return (
    <div class="card node-summary">
      <Verdict tone={tone} title={title}>
        {silentSince ? t('summary.silent.since', { time: moment(silentSince) }) : syncSummary(state)}
      </Verdict>
      <dl class="node-figures">
        <NodeFigures state={state} />
        <Figure name={t('figure.write')} value={commit && milliseconds(commit.median)}>
          {commit ? t('figure.write.slow', { time: milliseconds(commit.p99) }) : t('figure.write.none')}
        </Figure>
      </dl>
    </div>
  );
}

/** The health summary in one sentence. Screen readers announce its changes. */
export function Verdict({
  tone,
  title,
  action,
  children,
}: {
  tone: Tone;
  title: string;
  /** A compact button. */
  action?: ComponentChildren;
  children: ComponentChildren;
}): JSX.Element {
  return (
    <div class="verdict" role="status">
      <ToneIcon tone={tone} />
      <div>
        <h2>{title}</h2>
        <p class="quiet">{children}</p>
      </div>
      {action}
    </div>
  );
}

export function headline(state: NodeState): [Tone, string] {
  if (state.state === 'failing') return ['alarm', t('summary.failing')];
  if (state.problems.some(({ level }) => level === 'warning')) return ['warn', t('summary.attention')];
  const kinds = peersOf(state).map(peer => statusOf(peer, state).kind);
  const count = (wanted: Status['kind']): number => kinds.filter(kind => kind === wanted).length;
  if (count('offline') > 0) return ['warn', t('summary.offline', { count: count('offline') })];
  if (count('silent') > 0) return ['warn', t('summary.unresponsive', { count: count('silent') })];
  return state.state === 'well' ? ['calm', t('summary.well')] : ['warn', t('summary.atRisk')];
}

export function syncSummary({ peers, peer_count: count }: NodeState): string {
  if (count === 0) return t('sync.alone');
  const same = peers.filter(peer => peer.state === 'same').length;
  return t('sync.some', { count, same });
}

export function NodeFigures({
  state: { messages, disk, records_received: received },
}: {
  state: NodeState;
}): JSX.Element {
  const fullIn = disk.full_in_ms;
  return (
    <>
      <Figure name={chatText('log')} value={messages.total?.toLocaleString(locale.value)}>
        {[
          messages.per_minute !== null && t('figure.messages.rate', { rate: messages.per_minute }),
          received > 0 && t('figure.messages.received', { received }),
        ]
          .filter(Boolean)
          .join(' · ')}
      </Figure>
      <Figure name={chatText('storage')} value={disk.used === null ? null : bytes(disk.used)}>
        {disk.free !== null && t('figure.storage.free', { size: bytes(disk.free) })}
        {disk.files_missing > 0 && ` · ${t('figure.storage.missing', { size: bytes(disk.files_missing) })}`}
      </Figure>
      <Figure
        name={t('figure.full')}
        value={fullIn === 0 ? t('figure.full.now') : fullIn === null ? null : duration(fullIn)}
      >
        {fullIn === null ? t('figure.full.unknown') : fullIn > 0 && t('figure.full.rate')}
      </Figure>
    </>
  );
}

/** A named figure. A dash stands for a value that the node does not know yet. */
function Figure({
  name,
  value,
  children,
}: {
  name: string;
  value?: string | null;
  children?: ComponentChildren;
}): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        <bdi class="name">{value ?? '–'}</bdi>
        <small>{children}</small>
      </dd>
    </div>
  );
}
