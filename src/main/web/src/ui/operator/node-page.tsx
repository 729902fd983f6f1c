import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { NodeState, Operator } from '../../operator';
import { bytes, duration, milliseconds, moment } from './figures';
import { Join } from './join';
import { shortId } from './node-name';
import { Nodes } from './nodes';
import { Problems } from './problems';
import { t } from './texts';
import { Tools } from './tools';

/** The operator's page, with the most important information first. */
export function NodePage({ controls, state }: { controls: Operator; state: NodeState }): JSX.Element {
  return (
    <>
      <Health state={state} />
      <Nodes controls={controls} state={state} />
      <Figures state={state} />
      <Join addresses={state.join} />
      <Tools controls={controls} state={state} />
    </>
  );
}

function Health({ state }: { state: NodeState }): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const { peer_id, version, started } = state.node;
  return (
    <section class="health">
      <div role="status">
        <h1 ref={heading} tabIndex={-1} class={state.state}>
          {t(`state.${state.state}`)}
        </h1>
        <p class="lead">{peerSummary(state)}</p>
      </div>
      <Problems problems={state.problems} />
      <p class="small quiet">{t('about', { node: shortId(peer_id), version, time: moment(started) })}</p>
    </section>
  );
}

function peerSummary({ peers, peer_count: count }: NodeState): string {
  if (count === 0) return t('alone');
  const same = peers.filter(peer => peer.state === 'same').length;
  if (same === 0) return t('none', { count });
  return same === count ? t('all', { count }) : t('some', { count, same });
}

/** The placeholder for a value that the node doesn't know yet. */
const UNKNOWN = '–';

function Figures({ state }: { state: NodeState }): JSX.Element {
  const { messages, commit_ms: commit, disk } = state;
  return (
    <section aria-label={t('figures')}>
      <dl class="figures">
        <Figure
          name={t('messages')}
          value={messages.per_minute === null ? UNKNOWN : t('messages.rate', { rate: messages.per_minute })}
          more={messages.total === null ? '' : t('messages.total', { count: messages.total })}
        />
        <Figure
          name={t('commit')}
          value={commit ? milliseconds(commit.median) : UNKNOWN}
          more={commit ? t('commit.slow', { time: milliseconds(commit.p99) }) : t('commit.none')}
        />
        <Figure
          name={t('disk')}
          value={disk.used === null ? UNKNOWN : bytes(disk.used)}
          more={disk.free === null ? '' : t('disk.free', { size: bytes(disk.free) })}
        />
        <Forecast fullInMs={disk.full_in_ms} />
      </dl>
    </section>
  );
}

function Forecast({ fullInMs }: { fullInMs: number | null }): JSX.Element {
  if (fullInMs === null) return <Figure name={t('full')} value={t('full.never')} more={t('full.steady')} />;
  if (fullInMs === 0) return <Figure name={t('full')} value={t('full.now')} more="" />;
  return <Figure name={t('full')} value={duration(fullInMs)} more={t('full.text')} />;
}

function Figure({ name, value, more }: { name: string; value: string; more: string }): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        <span class="figure">{value}</span>
        <span class="small quiet">{more}</span>
      </dd>
    </div>
  );
}
