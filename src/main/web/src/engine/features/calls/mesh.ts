import { computed, signal } from '@preact/signals';
import type { Address, ChatId } from '../../../model';
import { Cache } from '../../base/cache';
import type { UserContext } from '../feature';
import type { Call } from './api';
import { MAX_PEOPLE } from './call-state';
import type { LocalMedia } from './local-media';
import { Peer } from './peer';
import { type Description, type Endpoint, Signalling, supersedes } from './signalling';

/** A description can arrive before its author's presence. The latest of this many authors are kept. */
const MAX_EARLY_DESCRIPTIONS = 32;
const MAX_REMEMBERED_DEVICES = 256;

const keyOf = ({ user, device }: Endpoint): string => `${user} ${device}`;

/** Keeps one connection to each other device in a call, until `end`. */
export class Mesh {
  private readonly all = signal<readonly Peer[]>([]);
  readonly peers = computed(() => this.all.value.filter(({ state }) => state.value !== 'closed'));
  private readonly peerCount = computed(() => this.peers.value.length);
  private readonly signalling: Signalling;
  private readonly descriptions = new Cache<Address, Description>(MAX_EARLY_DESCRIPTIONS);
  /** A closed connection is final, since the other side cannot tell a new one from it. */
  private readonly opened = new Cache<string, true>(MAX_REMEMBERED_DEVICES);

  constructor(
    private readonly context: UserContext,
    chat: ChatId,
    readonly device: string,
    private readonly media: LocalMedia,
    end: AbortSignal,
  ) {
    this.signalling = new Signalling(context, chat, device);
    const stop = this.signalling.subscribe((author, description) => {
      const old = this.descriptions.get(author);
      if (old?.from !== description.from || supersedes(description, old)) this.descriptions.set(author, description);
      this.peers.peek().forEach(peer => this.deliverTo(peer));
    });
    end.addEventListener('abort', () => {
      stop();
      this.all.peek().forEach(peer => peer.close());
    });
  }

  /** The connection that was opened last, even if it is closed. */
  get lastPeer(): Peer | undefined {
    return this.all.peek().at(-1);
  }

  /** Closes the connections to those who are gone. An expired presence closes no working one: the node may be down. */
  prune({ presences, present }: Call, mayTakePart: (user: Address) => boolean): void {
    for (const peer of this.peers.peek()) {
      const presence = presences.find(one => keyOf(one) === keyOf(peer.remote));
      const isThere =
        presence?.state === 'joined' && (present.includes(presence) || peer.state.peek() !== 'unreachable');
      if (!isThere || !mayTakePart(peer.remote.user)) peer.close();
    }
  }

  /** Connects to those who are present, in the order of their joins. */
  connect({ present }: Call, configuration: RTCConfiguration): void {
    const { env, self } = this.context.session;
    const { device, signalling, media, peerCount } = this;
    for (const remote of present) {
      if (remote.user === self || this.opened.has(keyOf(remote)) || peerCount.peek() >= MAX_PEOPLE - 1) continue;
      if (this.peers.peek().some(peer => peer.remote.user === remote.user)) continue;
      this.opened.set(keyOf(remote), true);
      const peer = new Peer({ env, device, configuration, signalling, media, peerCount }, remote);
      this.all.value = [...this.peers.peek(), peer];
      this.deliverTo(peer);
    }
  }

  private deliverTo(peer: Peer): void {
    const description = this.descriptions.get(peer.remote.user);
    if (description?.from === peer.remote.device) peer.receive(description);
  }
}
