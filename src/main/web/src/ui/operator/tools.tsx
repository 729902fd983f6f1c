import type { ComponentChildren, JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import { LOG_LEVELS, type LogLevel, type NodeState, type Operator } from '../../operator';
import { useAction } from '../shared/action';
import { CopyButton } from '../shared/copy-button';
import { download } from '../shared/download';
import { clock } from '../shared/time';
import { duration, moment } from './figures';
import { Bootstrap } from './bootstrap';
import { Collapsible } from './collapsible';
import { NodeFlag, ShortId } from './node-name';
import { Refused } from './refused';
import { t } from './texts';

const MINUTE_MS = 60_000;

interface Props {
  controls: Operator;
  state: NodeState;
}

/** Rarely used tools, collapsed by default. */
export function Tools(props: Props): JSX.Element {
  return (
    <section class="tools-list">
      <h2>{t('tools')}</h2>
      <Bootstrap {...props} />
      {props.state.blocked.length > 0 && <Blocked {...props} />}
      <Store {...props} />
      {props.state.node.log && <Log {...props} />}
      <Report controls={props.controls} />
    </section>
  );
}

function Blocked({ controls, state }: Props): JSX.Element {
  const { busy, problem, run } = useAction();
  return (
    <Collapsible title={t('blocked')}>
      <ul class="members">
        {state.blocked.map(({ peer_id: id, by }) => (
          <li key={id} class="inline">
            <NodeFlag peer={id} />
            <span>
              <ShortId peer={id} />
            </span>
            {by === 'settings' ? (
              <span class="small quiet">{t('by.settings')}</span>
            ) : (
              <button type="button" disabled={busy} onClick={() => void run(() => controls.unblock(id))}>
                {t('unblock')}
              </button>
            )}
          </li>
        ))}
      </ul>
      <Refused of={problem} />
    </Collapsible>
  );
}

function Store({ controls, state: { check } }: Props): JSX.Element {
  const { busy, problem, run } = useAction();
  return (
    <Collapsible title={t('store')}>
      <p>{t('store.text')}</p>
      {check?.running ? (
        <label>
          {t('store.running', { read: check.read, tables: check.tables })}
          <progress value={check.read} max={check.tables} />
        </label>
      ) : (
        <button type="button" disabled={busy} onClick={() => void run(() => controls.checkStore())}>
          {t('store.check')}
        </button>
      )}
      <div role="status">{check && !check.running && <Checked at={check.started} damaged={check.damaged} />}</div>
      <Refused of={problem} />
    </Collapsible>
  );
}

function Checked({ at, damaged }: { at: number; damaged: readonly string[] }): JSX.Element {
  if (damaged.length === 0) return <p class="calm">{t('store.good', { time: moment(at) })}</p>;
  return (
    <>
      <p class="alarm">{t('store.damaged', { time: moment(at) })}</p>
      <p>
        <code>{damaged.join(', ')}</code>
      </p>
    </>
  );
}

/** Changes the log level for a limited time, so that nobody has to remember to reset it. */
function Log({ controls, state }: Props): JSX.Element {
  const [level, setLevel] = useState<LogLevel>('debug');
  const [minutes, setMinutes] = useState(10);
  const { busy, problem, run } = useAction();
  const now = state.node.log!;
  return (
    <Collapsible title={t('log')}>
      <p>
        {t('log.text')}{' '}
        <span role="status">
          {now.until === null
            ? t('log.now', { level: now.level })
            : t('log.until', { level: now.level, time: clock(now.until) })}
        </span>
      </p>
      <form
        class="choices"
        onSubmit={event => {
          event.preventDefault();
          void run(() => controls.log(level, minutes));
        }}
      >
        <Choice name={t('log.level')} value={level} onChange={value => setLevel(value as LogLevel)}>
          {LOG_LEVELS.map(one => (
            <option key={one}>{one}</option>
          ))}
        </Choice>
        <Choice name={t('log.minutes')} value={String(minutes)} onChange={value => setMinutes(Number(value))}>
          {[1, 10, 60].map(one => (
            <option key={one} value={one}>
              {duration(one * MINUTE_MS)}
            </option>
          ))}
        </Choice>
        <button disabled={busy}>{t('log.set')}</button>
      </form>
      <Refused of={problem} />
    </Collapsible>
  );
}

interface ChoiceProps {
  name: string;
  value: string;
  onChange: (value: string) => void;
  children: ComponentChildren;
}

function Choice({ name, value, onChange, children }: ChoiceProps): JSX.Element {
  const id = useId();
  return (
    <div>
      <label for={id}>{name}</label>
      <select id={id} value={value} onChange={event => onChange(event.currentTarget.value)}>
        {children}
      </select>
    </div>
  );
}

const REPORT = 'parley-report.txt';

function Report({ controls }: { controls: Operator }): JSX.Element {
  const [text, setText] = useState('');
  const { busy, problem, run } = useAction();
  const save = async (): Promise<void> => {
    const report = await controls.report();
    setText(report);
    download(new Blob([report], { type: 'text/plain' }), REPORT);
  };
  return (
    <Collapsible title={t('report')}>
      <p>{t('report.text')}</p>
      <div class="pair">
        <button type="button" disabled={busy} onClick={() => void run(save)}>
          {t('report.save')}
        </button>
        {text && <CopyButton text={text} />}
      </div>
      <Refused of={problem} />
    </Collapsible>
  );
}
