/** The life cycle of this device's participation in a call: joining, heartbeats, and the conditions that end it. */
import { computed, effect, signal } from '@preact/signals';
import { type ChatId, Refusal, type Time } from '../../../model';
import { hex } from '../../base/bytes';
import { within } from '../../base/environment';
import { required, tolerate } from '../../base/errors';
import { MINUTE } from '../../base/time';
import { onPageHide } from '../../browser/lifecycle';
import type { Outgoing } from '../../store/documents';
import { announcedSecret } from '../../sync/e2ee/own-key';
import { problemOf } from '../../sync/node/problems';
import type { UserContext } from '../feature';
import type { Call, CallSession, Ending, Participant } from './api';
import { byPrecedence, encodePresence, isActive, MAX_PEOPLE, type Presence, PRESENCE_MS, RING_MS } from './call-state';
import { DEVICE_BYTES } from './format';
import { iceServerOf, isTurn } from './ice-servers';
import { LocalMedia } from './local-media';
import { Mesh } from './mesh';
import { PreparedLeave } from './prepared-leave';
import { noteInterruptedCall } from './reload';
import type { CallHandle, StoredCalls } from './stored-calls';

const TICK_MS = 250;
const HEARTBEAT_MS = MINUTE;
/** How long to wait for the permission prompt. Browsers gather fewer candidates without a permission. */
const PROMPT_MS = 10_000;
/** How long all connections may be down. */
const CONNECT_MS = 45_000;
/** How long somebody may be alone in a group's call, so that a forgotten microphone does not stay open. */
const ALONE_MS = 10 * MINUTE;
/** How long an ICE restart waits for the ICE servers. */
const ICE_REFRESH_MS = 2_000;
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
  private readonly iceServers = signal<RTCIceServer[] | undefined>(undefined);
  private readonly mesh: Mesh;
  /** Both times are on the monotonic clock. */
  private phaseSince = 0;
  private lastHeartbeat: number;
  /** On the wall clock, since the monotonic one may stop while the device sleeps. */
  private lastTick: Time;
  private refreshingIce: Promise<void> | undefined;
  private readonly preparedLeave: PreparedLeave;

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
    const peers = this.mesh.peers.value;
    if (peers.some(({ state }) => state.value === 'connected')) return 'connected';
    if (!this.joined.value || !this.iceServers.value) return 'preparing';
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
    this.preparedLeave = new PreparedLeave(context.session, this.mesh.device);
    this.lastHeartbeat = env.monotonic();
    this.lastTick = env.now();
    const stops = [
      this.phase.subscribe(phase => {
        this.phaseSince = env.monotonic();
        if (phase === 'connected') this.connectedAt.value ??= env.now();
      }),
      effect(() => {
        void [this.joined.value?.handle.call.value, this.iceServers.value];
        queueMicrotask(() => this.reconcile());
      }),
      env.every(TICK_MS, () => this.tick()),
    ];
    this.end.signal.addEventListener('abort', () => stops.forEach(stop => stop()));
    const unload = (): void => {
      this.preparedLeave.send();
      this.hangUp();
      noteInterruptedCall(this.mesh.device);
    };
    onPageHide(this.end.signal, unload);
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
    const captured = within(env, PROMPT_MS, this.media.start(request.withVideo));
    await api.signingTime();
    const { peer_id: node } = await api.node();
    await this.requireOwnKey();
    if ('call' in request) return this.join(request.call, captured);

    const [iceServers] = await Promise.all([this.fetchIceServers(node), captured]);
    if (this.end.signal.aborted) return;
    const [existing] = this.othersCalls();
    if (existing) return this.join(existing);
    const invitation = {
      text: request.text,
      isVideo: request.withVideo,
      device: this.mesh.device,
      time: this.context.session.env.now(),
      node,
    };
    const handle = await this.stored.invite(request.chat, invitation, this.end.signal);
    this.joined.value = { handle, joinedAt: invitation.time };
    this.iceServers.value = iceServers;
    if (this.end.signal.aborted) this.announce('left');
  }

  /** A new account publishes its key in the background, so its user may call before that is done. */
  private async requireOwnKey(): Promise<void> {
    const { session } = this.context;
    const { madeHere, identityTs } = session.store.tables.account.peekRequired('me');
    if (madeHere && identityTs === 0) {
      const announced = new Promise<void>(resolve => {
        const stop = effect(() => void (announcedSecret(session) && resolve()));
        this.end.signal.addEventListener('abort', stop);
      });
      await within(session.env, CONNECT_MS, announced);
    }
    if (!announcedSecret(session)) throw new Refusal({ code: 'keys_unknown' });
  }

  private async join(invited: Call, captured?: Promise<void>): Promise<void> {
    const handle = await this.stored.follow(invited, this.end.signal);
    const call = handle.call.peek();
    if (this.end.signal.aborted) return;
    if (!call || !isActive(call)) return this.finish({ reason: 'over' });
    if (!this.stored.mayCall(call.chat)) return this.finish({ reason: 'removed' });
    if (this.othersIn(call).length >= MAX_PEOPLE) return this.finish({ reason: 'full' });
    await this.enter(handle, captured);
  }

  private async enter(handle: CallHandle, captured?: Promise<void>): Promise<void> {
    if (this.end.signal.aborted) return;
    const earlier = handle.call.peek()?.presences.find(({ user }) => user === this.context.session.self);
    const fetching = this.fetchIceServers(handle.invitation.node);
    // The join displaces the user's other device, which must go on if this one cannot take part.
    if (earlier?.state === 'joined' && earlier.device !== this.mesh.device) await fetching;
    if (this.end.signal.aborted) return;
    // The join must supersede that of the user's other device, even if this clock is behind.
    this.joined.value = { handle, joinedAt: Math.max(this.context.session.env.now(), (earlier?.joinedAt ?? 0) + 1) };
    this.announce('joined');
    [this.iceServers.value] = await Promise.all([fetching, captured]);
  }

  private get isRelayOnly(): boolean {
    return this.context.session.store.tables.settings.get('settings')?.relayCalls === true;
  }

  private async fetchIceServers(node: string): Promise<RTCIceServer[]> {
    const server = await iceServerOf(this.context.session, node);
    if (this.isRelayOnly && !server?.urls.some(isTurn)) this.finish({ reason: 'no_relay' });
    return server ? [server] : [];
  }

  /** All connections share one request. An answer that comes too late serves the next restart. */
  private async freshIceServers(): Promise<RTCIceServer[] | undefined> {
    const { session } = this.context;
    const node = this.joined.peek()?.handle.invitation.node;
    if (!node) return undefined;
    this.refreshingIce ??= iceServerOf(session, node)
      .then(
        server => void (server && this.iceServers.peek() && (this.iceServers.value = [server])),
        tolerate(session.env),
      )
      .finally(() => (this.refreshingIce = undefined));
    await within(session.env, ICE_REFRESH_MS, this.refreshingIce);
    return this.iceServers.peek();
  }

  private othersIn({ present }: Call): Presence[] {
    return present.filter(({ user }) => user !== this.context.session.self);
  }

  /** The chat's calls in which others wait for the user. An answered one in a dialog may be left over from a crash. */
  private othersCalls(): Call[] {
    return this.stored.active
      .peek()
      .filter(call => call.chat.id === this.request.chat && this.othersIn(call).length > 0)
      .filter(({ chat, status }) => !chat.peer || status === 'ringing');
  }

  private announce(state: Presence['state'], heartbeatUntil?: Time): void {
    const joined = this.joined.peek();
    if (!joined || !this.stored.mayCall(this.chat.peek())) return;
    const { handle, joinedAt } = joined;
    if (!handle.call.peek() && (!handle.unsent.peek() || handle.unsent.peek()?.problem)) return;
    const presence = encodePresence({
      device: this.mesh.device,
      state,
      joinedAt,
      updatedAt: this.context.session.env.now(),
    });
    this.context.session.background(handle.respond(presence, heartbeatUntil));
  }

  private tick(): void {
    const { env } = this.context.session;
    // The microphone of a device that wakes up must not be live.
    if (env.now() - this.lastTick > PRESENCE_MS) return this.finish({ reason: 'lost' });
    this.lastTick = env.now();
    if (env.monotonic() - this.lastHeartbeat >= HEARTBEAT_MS) {
      this.lastHeartbeat = env.monotonic();
      this.announce('joined', env.now() + PRESENCE_MS);
    }
    this.preparedLeave.update(this.joined.peek()?.handle);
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
    const unsent = joined.handle.unsent.peek();
    if (!call && unsent) return this.checkUnsent(unsent);

    this.mesh.prune(call, user => this.stored.mayTakePart(chat.id, user));
    const reason = this.reasonToEnd(call, joined);
    if (reason) return this.finish({ reason });
    const iceServers = this.iceServers.peek();
    if (!iceServers) return;
    const newer = this.newerCall(joined.handle);
    if (newer) return void this.moveTo(newer).catch(e => this.fail(e));
    try {
      const iceTransportPolicy = this.isRelayOnly ? 'relay' : 'all';
      const configuration: RTCConfiguration = { iceServers, iceTransportPolicy, bundlePolicy: 'max-bundle' };
      if (call) this.mesh.connect(call, { configuration, freshIceServers: () => this.freshIceServers() });
    } catch (e) {
      this.fail(e);
    }
  }

  private checkUnsent({ problem }: Outgoing): void {
    if (problem || this.phaseMs > RING_MS) this.finish({ reason: 'failed', problem: problem ?? { code: 'offline' } });
  }

  /** Returns a concurrent call that takes precedence, and has room for everybody in this one. */
  private newerCall({ invitation }: CallHandle): Call | undefined {
    // In a dialog, a call that follows an answered one rings instead.
    if (this.chat.peek().peer && this.mesh.lastPeer) return undefined;
    const peers = this.mesh.peers.peek().map(({ remote }) => remote);
    const hasRoom = (call: Call): boolean =>
      new Set([...peers, ...this.othersIn(call)].map(({ user }) => user)).size < MAX_PEOPLE;
    return this.othersCalls().find(call => byPrecedence(call.invitation, invitation) < 0 && hasRoom(call));
  }

  /** Changes to another call. The device id stays, and so do the connections. */
  private async moveTo(call: Call): Promise<void> {
    this.announce('moved');
    required(this.joined.peek(), 'call').handle.release();
    this.joined.value = this.iceServers.value = undefined;
    await this.enter(await this.stored.follow(call, this.end.signal));
  }

  private reasonToEnd(call: Call | undefined, joined: Joined): Reason | undefined {
    if (!call) return this.mesh.peers.peek().length === 0 ? 'over' : undefined;
    return this.displacement(call, joined) ?? (call.chat.peer ? this.endOfDialog(call) : this.endInGroup(call));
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
