/** Tests each TURN URL with two relayed connections in this browser. */
import { Refusal } from '../../../model';
import { newPeerConnection } from '../../../workarounds';
import { type Environment, within } from '../../base/environment';
import { required } from '../../base/errors';
import { problemOf } from '../../sync/node/problems';
import type { Session } from '../../sync/session';
import type { RelayPath } from './api';
import { fetchIceServer, type IceServer, isTurn } from './ice-servers';

const TIMEOUT_MS = 10_000;
const [TURN_PORT, TURNS_PORT] = [3478, 5349];

export async function testRelay({ api, env }: Session): Promise<RelayPath[]> {
  const server = await fetchIceServer(api).catch(e => Promise.reject(new Refusal(problemOf(env, e))));
  if (!server) return [];
  return Promise.all(
    server.urls
      .filter(isTurn)
      .map(async url => ({ ...pathOf(url), works: await relays(env, { ...server, urls: [url] }) })),
  );
}

function pathOf(url: string): Omit<RelayPath, 'works'> {
  const transport = url.startsWith('turns:') ? 'tls' : url.endsWith('=tcp') ? 'tcp' : 'udp';
  return { transport, port: Number(/:(\d+)(\?|$)/.exec(url)?.[1] ?? (transport === 'tls' ? TURNS_PORT : TURN_PORT)) };
}

async function relays(env: Environment, server: IceServer): Promise<boolean> {
  const configuration: RTCConfiguration = { iceServers: [server], iceTransportPolicy: 'relay' };
  const [offerer, answerer] = [newPeerConnection(configuration), newPeerConnection(configuration)];
  const forwardTo =
    (other: RTCPeerConnection) =>
    ({ candidate }: RTCPeerConnectionIceEvent): void =>
      void (candidate && other.addIceCandidate(candidate).catch(() => undefined));
  offerer.onicecandidate = forwardTo(answerer);
  answerer.onicecandidate = forwardTo(offerer);
  const opened = new Promise<true>(resolve => (answerer.ondatachannel = () => resolve(true)));
  try {
    offerer.createDataChannel('test');
    await offerer.setLocalDescription();
    await answerer.setRemoteDescription(required(offerer.localDescription, 'offer'));
    await answerer.setLocalDescription();
    await offerer.setRemoteDescription(required(answerer.localDescription, 'answer'));
    return (await within(env, TIMEOUT_MS, opened)) ?? false;
  } finally {
    offerer.close();
    answerer.close();
  }
}
