/** The node's state and controls, for its operators. */
import { type Signal, signal } from '@preact/signals';
import { type Address, Refusal } from '../../model';
import type { Authors, LogLevel, NodeState, Operator, View } from '../../operator';
import { reportIfUnexpected } from '../base/errors';
import { Api, ApiError, hasCode } from '../sync/node/api';
import { problemOf } from '../sync/node/problems';

const LARGEST_AUTHORS = 10;

/** Operator requests always go to the node that served the web client, even after a failover. */
export const operatorOf = (api: Api): Operator => new NodeOperator(api.forNode(undefined));

export class NodeOperator implements Operator {
  readonly view: Signal<View> = signal({ access: 'unknown' });

  constructor(private readonly api: Api) {}

  async refresh(): Promise<void> {
    try {
      this.view.value = { access: 'operator', state: await this.api.get<NodeState>('/operator') };
    } catch (e) {
      if (hasCode(e, 'not_operator', 'not_invited')) {
        this.view.value = { access: e.members['claimable'] === true ? 'claimable' : 'stranger' };
      } else if (e instanceof Refusal && e.problem.code === 'clock') {
        this.view.value = { access: 'unknown', clockAheadMs: e.problem.ms };
      } else {
        reportIfUnexpected(this.api.env, e);
        this.view.value = { silentSince: this.api.env.now(), ...this.view.peek() };
      }
    }
  }

  enterCode(code: string): Promise<void> {
    return this.change('POST', '/operator/code', { code });
  }

  addBootstrap(address: string): Promise<void> {
    return this.change('POST', '/operator/bootstrap', { address });
  }

  removeBootstrap(peer: string): Promise<void> {
    return this.change('DELETE', `/operator/bootstrap/${peer}`);
  }

  block(peer_id: string): Promise<void> {
    return this.change('POST', '/operator/blocked', { peer_id });
  }

  unblock(peer: string): Promise<void> {
    return this.change('DELETE', `/operator/blocked/${peer}`);
  }

  async authors(): Promise<Authors> {
    const [{ authors }, { blocked }] = await Promise.all([
      this.api.get<{ authors: Authors['largest'] }>(`/network/storage?limit=${LARGEST_AUTHORS}`),
      this.api.get<{ blocked: Address[] }>('/operator/blocked-users'),
    ]);
    return { largest: authors, blocked };
  }

  blockUser(address: Address): Promise<void> {
    return this.change('POST', '/operator/blocked-users', { address });
  }

  unblockUser(address: Address): Promise<void> {
    return this.change('DELETE', `/operator/blocked-users/${address}`);
  }

  checkStore(): Promise<void> {
    return this.change('POST', '/operator/check', {});
  }

  deletePurged(): Promise<void> {
    return this.change('DELETE', '/operator/purged');
  }

  log(level: LogLevel, minutes: number): Promise<void> {
    return this.change('POST', '/operator/log', { level, minutes });
  }

  report(): Promise<string> {
    return this.ask('GET', '/operator/report').then(response => response.text());
  }

  /** Sends a change, then refreshes the view. */
  private async change(method: 'POST' | 'DELETE', path: string, body?: object): Promise<void> {
    await this.ask(method, path, body);
    await this.refresh();
  }

  private async ask(method: 'GET' | 'POST' | 'DELETE', path: string, body?: object): Promise<Response> {
    try {
      return await this.api.request(method, path, body && JSON.stringify(body));
    } catch (e) {
      throw new Refusal(
        e instanceof ApiError ? { code: 'refused', reason: e.code, detail: e.detail } : problemOf(this.api.env, e),
      );
    }
  }
}
