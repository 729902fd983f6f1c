/** The WebRTC connection to one other device. The lower device id makes all offers, so offers never collide. */
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import { newPeerConnection } from '../../../workarounds';
import { type Cancel, type Environment, sleep } from '../../base/environment';
import { reportIfUnexpected, required, tolerate } from '../../base/errors';
import { Queue } from '../../base/queue';
import type { MediaState, Participant } from './api';
import type { LocalMedia } from './local-media';
import { type Description, type Endpoint, MAX_CANDIDATES, type Signalling, supersedes } from './signalling';

/** The timeout of one attempt to connect. An ICE restart or a retransmission follows. */
const ATTEMPT_MS = 15_000;
/** How long a broken connection may take to recover by itself. */
const RECOVERY_MS = 2_000;
/** Candidates that are gathered within this time share a record. */
const BATCH_MS = 20;
/** After a burst, posts are throttled, so that neither failures nor a flood of offers use up the user's allowance. */
const BURST_POSTS = 8;
const THROTTLE_MS = 2_000;
const SPEAKING_LEVEL = 0.02;
/** The upload for video, in bits per second, which all connections share. */
const VIDEO_BITRATE = 1_500_000;
const VIDEO_STATES = ['off', 'camera', 'screen'] as const;

export interface PeerContext {
  readonly env: Environment;
  readonly device: string;
  readonly configuration: RTCConfiguration;
  /** Asks for the ICE servers again, since the node with the relay may have failed. Undefined if none are known. */
  readonly freshIceServers: () => Promise<RTCIceServer[] | undefined>;
  readonly signalling: Signalling;
  readonly media: LocalMedia;
  readonly peerCount: ReadonlySignal<number>;
}

export class Peer {
  readonly state = signal<Participant['state'] | 'closed'>('connecting');
  readonly media = signal<MediaState>({ isMuted: false, video: 'off' });
  readonly streams = signal<{ audio?: MediaStream; video?: MediaStream }>({});
  readonly isSpeaking = signal(false);
  hasConnected = false;
  /** Set from the timeout of an attempt until one succeeds. `no_route` means that only the signalling has ever worked. */
  failure: 'no_route' | 'lost' | undefined;

  private readonly connection: RTCPeerConnection;
  private readonly channel: RTCDataChannel;
  private readonly isOfferer: boolean;
  private readonly queue = new Queue();
  private readonly end = new AbortController();
  private local: Description | undefined;
  private sent: Description | undefined;
  private received: Description | undefined;
  private applied: Description | undefined;
  private isSending = false;
  private posts = 0;
  private cancelTimeout: Cancel | undefined;

  constructor(
    private readonly context: PeerContext,
    readonly remote: Endpoint,
  ) {
    this.isOfferer = context.device < remote.device;
    this.connection = newPeerConnection(context.configuration);
    this.connection.onicecandidate = ({ candidate }) => this.gathered(candidate?.candidate);
    this.connection.onconnectionstatechange = () => this.connectionChanged();
    this.connection.ontrack = ({ track }) => {
      this.streams.value = { [track.kind]: new MediaStream([track]), ...this.streams.peek() };
    };
    if (this.isOfferer) for (const kind of ['audio', 'video']) this.connection.addTransceiver(kind);

    this.channel = this.connection.createDataChannel('state', { negotiated: true, id: 0 });
    this.channel.onopen = () => this.sendMediaState();
    this.channel.onmessage = ({ data }) => {
      this.media.value = { isMuted: data[0] === '1', video: VIDEO_STATES[Number(data[1])] ?? 'off' };
    };
    // The channel closes when the other side hangs up, even if no node is reachable.
    this.channel.onclose = () => this.close();

    const stop = effect(() => {
      void [context.media.state.value, context.peerCount.value, this.state.value];
      this.sendMediaState();
      this.enqueue(() => this.updateSenders());
    });
    this.end.signal.addEventListener('abort', stop);
    this.attempt();
  }

  receive(description: Description): void {
    if (!supersedes(description, this.received)) return;
    this.received = description;
    this.enqueue(() => this.apply(required(this.received, 'description')));
  }

  sampleAudioLevel(): void {
    const [source] = this.transceiver('audio')?.receiver.getSynchronizationSources() ?? [];
    this.isSpeaking.value = this.state.peek() === 'connected' && (source?.audioLevel ?? 0) > SPEAKING_LEVEL;
  }

  close(): void {
    this.end.abort();
    this.cancelTimeout?.();
    this.connection.close();
    this.state.value = 'closed';
  }

  /** Serializes operations. The browser rejects an invalid description, and the attempt then runs into its timeout. */
  private enqueue(operation: () => Promise<void>): void {
    this.queue
      .run(async () => (this.end.signal.aborted ? undefined : operation()))
      .catch(e => e instanceof DOMException || reportIfUnexpected(this.context.env, e));
  }

  /**
   * A new offer invalidates the answer to the previous one. So an unanswered offer is retransmitted instead, or a slow
   * device would never connect. A connection that has worked always restarts ICE, since the network may have changed.
   */
  private attempt(): void {
    const isAwaitingAnswer = this.local?.generation !== this.applied?.generation;
    if (this.isOfferer && (this.hasConnected || !isAwaitingAnswer)) this.enqueue(() => this.offer());
    else if (!this.hasConnected) this.retransmit();
    this.restartTimeout();
  }

  private retransmit(): void {
    this.sent = undefined;
    void this.flush();
  }

  private restartTimeout(): void {
    this.cancelTimeout?.();
    this.cancelTimeout = this.context.env.after(ATTEMPT_MS, () => {
      this.attempt();
      this.failure = this.received && !this.hasConnected ? 'no_route' : 'lost';
      this.state.value = 'unreachable';
    });
  }

  private connectionChanged(): void {
    if (this.end.signal.aborted) return;
    if (this.connection.connectionState === 'connected') {
      this.cancelTimeout?.();
      this.hasConnected = true;
      this.failure = undefined;
      this.state.value = 'connected';
    } else if (this.state.peek() === 'connected') {
      this.cancelTimeout = this.context.env.after(RECOVERY_MS, () => this.attempt());
      this.state.value = 'reconnecting';
    }
  }

  private async offer(): Promise<void> {
    if (this.local) await this.updateIceServers();
    else this.enableSending();
    const offer = await this.connection.createOffer({ iceRestart: this.local !== undefined });
    await this.describe(offer, (this.local?.generation ?? 0) + 1);
  }

  /** Prepares an ICE restart. */
  private async updateIceServers(): Promise<void> {
    const iceServers = await this.context.freshIceServers();
    try {
      if (iceServers) this.connection.setConfiguration({ ...this.connection.getConfiguration(), iceServers });
    } catch (e) {
      // Not every browser permits the change. The restart may work with the former servers.
      if (!(e instanceof DOMException)) throw e;
    }
  }

  private async apply(description: Description): Promise<void> {
    const { generation, sdp, candidates } = description;
    if (this.isOfferer && generation !== this.local?.generation) return;
    const isNew = generation !== this.applied?.generation;
    if (isNew && !this.isOfferer && this.local) await this.updateIceServers();
    if (isNew) await this.connection.setRemoteDescription({ type: this.isOfferer ? 'answer' : 'offer', sdp });
    const added = candidates.slice(isNew ? 0 : required(this.applied, 'description').candidates.length);
    this.applied = description;
    // ICE can only begin now, however long the answer has taken.
    if (isNew && this.isOfferer && !this.hasConnected && !this.end.signal.aborted) this.restartTimeout();
    if (isNew && !this.isOfferer) {
      if (!this.local) this.enableSending();
      await this.describe(await this.connection.createAnswer(), generation);
    }
    await Promise.allSettled(added.map(candidate => this.connection.addIceCandidate({ candidate, sdpMLineIndex: 0 })));
  }

  private async describe(description: RTCSessionDescriptionInit, generation: number): Promise<void> {
    await this.connection.setLocalDescription(description);
    this.local = { from: this.context.device, generation, sdp: required(description.sdp, 'sdp'), candidates: [] };
    void this.flush();
  }

  private gathered(candidate: string | undefined): void {
    if (!candidate || !this.local || this.local.candidates.length >= MAX_CANDIDATES) return;
    this.local = { ...this.local, candidates: [...this.local.candidates, candidate] };
    void this.flush();
  }

  /** Posts the latest description, one request at a time, until it has arrived or the connection is closed. */
  private async flush(): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    const { env, signalling } = this.context;
    while (this.sent !== this.local) {
      await sleep(env, this.posts++ < BURST_POSTS ? BATCH_MS : THROTTLE_MS, this.end.signal);
      if (this.end.signal.aborted) return;
      const description = required(this.local, 'description');
      const isSent = await signalling.send(this.remote, description).then(() => true, tolerate(env, false));
      if (isSent) this.sent = description;
    }
    this.isSending = false;
  }

  private transceiver(kind: 'audio' | 'video'): RTCRtpTransceiver | undefined {
    return this.connection.getTransceivers().find(({ receiver }) => receiver.track.kind === kind);
  }

  /** Negotiates audio and video from the start, so that a track can be added later without a new offer. */
  private enableSending(): void {
    // The tracks of one stream are played in sync.
    const stream = new MediaStream();
    for (const transceiver of [this.transceiver('audio'), this.transceiver('video')]) {
      if (!transceiver) continue;
      transceiver.direction = 'sendrecv';
      transceiver.sender.setStreams?.(stream);
    }
  }

  private async updateSenders(): Promise<void> {
    const { media, peerCount } = this.context;
    // The other side can make a working connection look broken, and must then get nothing.
    const [audio = null, video = null] =
      this.state.peek() === 'connected' ? [media.audio.peek(), media.video.peek()] : [];
    await this.transceiver('audio')?.sender.replaceTrack(audio);
    const sender = this.transceiver('video')?.sender;
    if (!sender) return;
    await sender.replaceTrack(video);
    const parameters = sender.getParameters();
    const count = Math.max(1, peerCount.peek());
    for (const encoding of parameters.encodings) {
      encoding.maxBitrate = Math.round(VIDEO_BITRATE / count);
      // A screen keeps its resolution, so that text stays legible, and loses frames instead.
      encoding.scaleResolutionDownBy = media.state.peek().video === 'screen' ? 1 : (count + 1) / 2;
    }
    await sender.setParameters(parameters);
  }

  private sendMediaState(): void {
    const { isMuted, video } = this.context.media.state.peek();
    if (this.channel.readyState === 'open') this.channel.send(`${Number(isMuted)}${VIDEO_STATES.indexOf(video)}`);
  }
}
