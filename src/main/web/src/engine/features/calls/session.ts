/** The life cycle of this device's participation in a call: joining, heartbeats, and the conditions that end it. */
import { computed, effect, signal } from '@preact/signals';
import { type ChatId, Refusal, type Time } from '../../../model';
import { hex } from '../../base/bytes';
import { within } from '../../base/environment';
import { MINUTE } from '../../base/time';
import { announcedSecret } from '../../sync/e2ee/own-key';
import { problemOf } from '../../sync/node/problems';
import type { UserContext } from '../feature';
import type { Call, CallSession, Ending, Participant } from './api';
import { encodePresence, isActive, MAX_PEOPLE, type Presence, PRESENCE_MS, RING_MS } from './call-state';
import { DEVICE_BYTES } from './format';
import { iceServerOf, isTurn } from './ice-servers';
import { LocalMedia } from './local-media';
import { Mesh } from './mesh';
import type { CallHandle, StoredCalls } from './stored-calls';

const TICK_MS = 250;
const HEARTBEAT_MS = MINUTE;
/** How long to wait for the permission prompt. Browsers gather fewer candidates without a permission. */
const PROMPT_MS = 10_000;
/** How long all connections may be down. */
const CONNECT_MS = 45_000;
/** How long somebody may be alone in a group's call, so that a forgotten microphone does not stay open. */
const ALONE_MS = 10 * MINUTE;
/** How long a dialog's call waits after its connection was closed, in case the other person changes devices. */
const HANDOVER_MS = 3_000;

export type CallRequest = { readonly chat: ChatId; readonly withVideo: boolean } & (
  { readonly text: string } | { readonly call: Call }
);

type Reason = Exclude<Ending['reason'], 'failed'>;

interface Joined {
  readonly handle: CallHandle;
  readonly joinedAt: Time;
}

export class MeshSession implements CallSession {
  private readonly end = new AbortController();
  private readonly joined = signal<Joined | undefined>(undefined);
  private readonly configuration = signal<RTCConfiguration | undefined>(undefined);
  private readonly mesh: Mesh;
  /** Both times are on the monotonic clock. */
  private phaseSince = 0;
  private lastHeartbeat: number;

  readonly media = new LocalMedia(this.end.signal);
  readonly chat = computed(() => this.context.conversationOf(this.request.chat));
  readonly ending = signal<Ending | undefined>(undefined);
  readonly connectedAt = signal<Time | undefined>(undefined);

  readonly participants = computed(() =>
    this.mesh.peers.value.map(({ remote, state, media, streams, isSpeaking }): Participant => ({
      id: `${remote.user} ${remote.device}`,
      person: this.context.people.at(remote.user).value,
      state: state.value as Participant['state'],
      ...media.value,
      isSpeaking: isSpeaking.value,
      audioStream: streams.value.audio,
      videoStream: streams.value.video,
    })),
  );

  readonly phase = computed(() => {
    if (this.ending.value) return 'ended';
    if (!this.joined.value || !this.configuration.value) return 'preparing';
    const peers = this.mesh.peers.value;
    if (peers.some(({ state }) => state.value === 'connected')) return 'connected';
    if (peers.length === 0) return this.chat.value.peer && this.mesh.lastPeer ? 'reconnecting' : 'waiting';
    return peers.some(({ hasConnected }) => hasConnected) ? 'reconnecting' : 'connecting';
  });

  constructor(
    private readonly context: UserContext,
    private readonly stored: StoredCalls,
    private readonly request: CallRequest,
  ) {
    const { env } = context.session;
    this.mesh = new Mesh(context, request.chat, hex(env.random(DEVICE_BYTES)), this.media, this.end.signal);
    this.lastHeartbeat = env.monotonic();
    const stops = [
      this.phase.subscribe(phase => {
        this.phaseSince = env.monotonic();
        if (phase === 'connected') this.connectedAt.value ??= env.now();
      }),
      effect(() => {
        void [this.joined.value?.handle.call.value, this.configuration.value];
        queueMicrotask(() => this.reconcile());
      }),
      env.every(TICK_MS, () => this.tick()),
    ];
    this.end.signal.addEventListener('abort', () => stops.forEach(stop => stop()));
    addEventListener('pagehide', () => this.hangUp(), { signal: this.end.signal });
    this.open().catch(e => this.fail(e));
  }

  hangUp(): void {
    this.finish({ reason: 'hung_up' });
  }

  private async open(): Promise<void> {
    const { session } = this.context;
    const { api, env } = session;
    const { request } = this;
    if (!isSecureContext) return this.finish({ reason: 'insecure' });
    if (!globalThis.RTCPeerConnection || !navigator.mediaDevices) return this.finish({ reason: 'unsupported' });
    if (!announcedSecret(session)) throw new Refusal({ code: 'keys_unknown' });
    const captured = within(env, PROMPT_MS, this.media.start(request.withVideo));
    const { peer_id: node } = await api.node(api.isClockWrong);
    if (api.isClockWrong) throw new Refusal({ code: 'clock', ms: api.clockErrorMs });
    if ('call' in request) return this.join(request.call, captured);

    const [configuration] = await Promise.all([this.configure(node), captured]);
    if (this.end.signal.aborted) return;
    const [existing] = this.othersCalls();
    if (existing) return this.join(existing);
    const invitation = {
      text: request.text,
      isVideo: request.withVideo,
      device: this.mesh.device,
      time: this.stored.now(),
      node,
    };
    const handle = await this.stored.invite(request.chat, invitation, this.end.signal);
    this.joined.value = { handle, joinedAt: invitation.time };
    this.configuration.value = configuration;
    if (this.end.signal.aborted) this.announce('left');
  }

  private async join(invited: Call, captured?: Promise<void>): Promise<void> {
    const handle = await this.stored.follow(invited, this.end.signal);
    const call = handle.call.peek();
    if (this.end.signal.aborted) return;
    if (!call || !isActive(call)) return this.finish({ reason: 'over' });
    if (!this.stored.mayCall(call.chat)) return this.finish({ reason: 'removed' });
    if (this.othersIn(call).length >= MAX_PEOPLE) return this.finish({ reason: 'full' });
    // The join is dated after all known ones, even if this clock is behind.
    const joinedAt = Math.max(this.stored.now(), ...call.presences.map(one => one.joinedAt + 1));
    this.joined.value = { handle, joinedAt };
    this.announce('joined');
    [this.configuration.value] = await Promise.all([this.configure(call.invitation.node), captured]);
  }

  private async configure(node: string): Promise<RTCConfiguration> {
    const { session } = this.context;
    const server = await iceServerOf(session, node);
    const isRelayOnly = session.store.tables.settings.get('settings')?.relayCalls;
    if (isRelayOnly && !server?.urls.some(isTurn)) this.finish({ reason: 'no_relay' });
    return {
      iceServers: server ? [server] : [],
      iceTransportPolicy: isRelayOnly ? 'relay' : 'all',
      bundlePolicy: 'max-bundle',
    };
  }

  private othersIn({ present }: Call): Presence[] {
    return present.filter(({ user }) => user !== this.context.session.self);
  }

  /** The chat's calls in which others wait for the user. An answered one in a dialog may be left over from a crash. */
  private othersCalls(): Call[] {
    return this.stored.active
      .peek()
      .filter(call => call.chat.id === this.request.chat && this.othersIn(call).length > 0)
      .filter(({ chat, status }) => !chat.peer || status === 'ringing')
      .sort(byPrecedence);
  }

  private announce(state: Presence['state'], heartbeatUntil?: Time): void {
    const joined = this.joined.peek();
    if (!joined || !this.stored.mayCall(this.chat.peek())) return;
    const { handle, joinedAt } = joined;
    if (!handle.call.peek() && (!handle.unsent.peek() || handle.unsent.peek()!.problem)) return;
    const presence = encodePresence({ device: this.mesh.device, state, joinedAt, updatedAt: this.stored.now() });
    this.context.session.background(handle.respond(presence, heartbeatUntil));
  }

  private tick(): void {
    const { env } = this.context.session;
    if (env.monotonic() - this.lastHeartbeat >= HEARTBEAT_MS) {
      this.lastHeartbeat = env.monotonic();
      this.announce('joined', env.now() + PRESENCE_MS);
    }
    this.mesh.peers.peek().forEach(peer => peer.sampleAudioLevel());
    this.reconcile();
  }

  /** Brings the connections in line with the call's records, or ends the session. */
  private reconcile(): void {
    const joined = this.joined.peek();
    if (!joined || this.end.signal.aborted) return;
    const chat = this.chat.peek();
    if (!this.stored.mayCall(chat))
      return this.finish({ reason: chat.peer && !this.context.isOutside.peek() ? 'over' : 'removed' });
    const call = joined.handle.call.peek();
    if (!call) return this.checkUnsent(joined);

    this.mesh.prune(call, user => this.stored.mayTakePart(chat.id, user));
    const reason = this.displacement(call, joined) ?? (chat.peer ? this.endOfDialog(call) : this.endInGroup(call));
    if (reason) return this.finish({ reason });
    const configuration = this.configuration.peek();
    if (!configuration) return;
    try {
      this.mesh.connect(call, configuration);
    } catch (e) {
      return this.fail(e);
    }
    if (!this.mesh.lastPeer) this.resolveGlare(call);
  }

  /** Ends the session if its invitation was deleted, or cannot be sent. */
  private checkUnsent({ handle }: Joined): void {
    const unsent = handle.unsent.peek();
    if (!unsent) this.finish({ reason: 'over' });
    else if (unsent.problem || this.phaseMs > RING_MS)
      this.finish({ reason: 'failed', problem: unsent.problem ?? { code: 'offline' } });
  }

  /** Moves from a call that nobody has answered to a concurrent one that takes precedence. */
  private resolveGlare(own: Call): void {
    const other = this.othersCalls().find(call => byPrecedence(call, own) < 0);
    if (!other) return;
    this.announce('moved');
    this.joined.value = this.configuration.value = undefined;
    this.join(other).catch(e => this.fail(e));
  }

  private get phaseMs(): number {
    return this.context.session.env.monotonic() - this.phaseSince;
  }

  private displacement({ presences, present }: Call, { joinedAt }: Joined): Reason | undefined {
    const own = presences.find(({ user }) => user === this.context.session.self);
    if (!own) return undefined;
    // An earlier join is listed until this one is in the outbox.
    if (own.device !== this.mesh.device) return own.joinedAt >= joinedAt ? 'elsewhere' : undefined;
    // A device that has reached five others keeps its place, so a delayed or backdated join displaces nobody.
    const peers = this.mesh.peers.peek();
    if (present.length <= MAX_PEOPLE || peers.filter(one => one.hasConnected).length === MAX_PEOPLE - 1)
      return undefined;
    const isShutOut = peers.length > 0 && peers.every(one => one.failure);
    return isShutOut || present.indexOf(own) >= MAX_PEOPLE ? 'full' : undefined;
  }

  private endOfDialog({ status, presences, message }: Call): Reason | undefined {
    const peer = this.mesh.lastPeer;
    if (message.own && !peer && status === 'declined') return 'declined';
    if (message.own && !peer && status === 'missed') return 'unanswered';
    const other = presences.find(({ user }) => user !== this.context.session.self);
    // The other side may have given up a moment earlier, for the same reason.
    if (other && other.state !== 'joined') return peer?.failure ?? 'over';
    if (peer?.state.peek() === 'closed') return this.phaseMs > HANDOVER_MS ? (peer.failure ?? 'over') : undefined;
    if (!peer) return status === 'ended' ? 'over' : undefined;
    return this.phaseMs > CONNECT_MS ? peer.failure : undefined;
  }

  private endInGroup({ present }: Call): Reason | undefined {
    const phase = this.phase.peek();
    if (phase === 'connected') return undefined;
    if (this.phaseMs > ALONE_MS) return this.connectedAt.peek() ? 'over' : 'unanswered';
    const last = this.mesh.lastPeer;
    if (phase === 'waiting') return last?.hasConnected ? last.failure : undefined;
    if (this.phaseMs <= CONNECT_MS) return undefined;
    if (phase === 'reconnecting') return 'lost';
    // Without a route the latecomer gives up, and whoever was there first waits for others.
    const isLatecomer = present[0]?.device !== this.mesh.device;
    return isLatecomer && this.mesh.peers.peek().some(({ failure }) => failure === 'no_route') ? 'no_route' : undefined;
  }

  private fail(e: unknown): void {
    this.finish({ reason: 'failed', problem: problemOf(this.context.session.env, e) });
  }

  private finish(ending: Ending): void {
    if (this.end.signal.aborted) return;
    this.ending.value = ending;
    this.end.abort();
    this.announce('left');
  }
}

/** Orders concurrent calls: one in which people talk comes first, and then the lower device id of the caller. */
function byPrecedence(a: Call, b: Call): number {
  const [first, second] = [a.invitation.device, b.invitation.device];
  return Number(b.present.length > 1) - Number(a.present.length > 1) || Number(first > second) - Number(first < second);
}
