import { computed, signal } from '@preact/signals';
import { required } from '../../base/errors';
import type { CaptureFailure, InputDevice, MediaControls, MediaState, Source } from './api';

const CAMERA: MediaTrackConstraints = { width: { ideal: 960 }, height: { ideal: 540 }, frameRate: { ideal: 24 } };
const SCREEN: MediaTrackConstraints = { width: { max: 1920 }, height: { max: 1920 }, frameRate: { max: 10 } };
const SOURCES = { audioinput: 'microphone', videoinput: 'camera' } as const;

function reasonOf(e: unknown): CaptureFailure['reason'] {
  const { name } = e as Error;
  if (name === 'NotAllowedError' || name === 'SecurityError') return 'denied';
  return name === 'NotFoundError' || name === 'OverconstrainedError' ? 'missing' : 'busy';
}

/** Captures the user's microphone, camera and screen until `end`. Only the user's own actions turn one on. */
export class LocalMedia implements MediaControls {
  private readonly tracks = signal<Partial<Record<Source, MediaStreamTrack>>>({});
  private readonly isMuted = signal(false);
  private readonly isSuspended = signal(false);
  /** Whether the system has taken the microphone, as iOS does for a telephone call. It may never give it back. */
  private isInterrupted = false;
  private readonly inputs = signal<readonly MediaDeviceInfo[]>([]);
  private readonly choices: Record<InputDevice['source'], MediaTrackConstraints> = {
    microphone: {},
    camera: { facingMode: 'user' },
  };
  /** The pending capture of each source. The result of a superseded one is discarded. */
  private readonly requests = new Map<Source, Promise<MediaStream>>();

  readonly canShareScreen = navigator.mediaDevices?.getDisplayMedia !== undefined;
  readonly failure = signal<CaptureFailure | undefined>(undefined);
  readonly audio = computed(() => this.tracks.value.microphone);
  readonly video = computed(() => this.tracks.value.screen ?? this.tracks.value.camera);

  readonly state = computed((): MediaState => {
    const { microphone, camera, screen } = this.tracks.value;
    return {
      isMuted: !microphone || this.isMuted.value || this.isSuspended.value,
      video: screen ? 'screen' : camera ? 'camera' : 'off',
    };
  });

  readonly preview = computed(() => {
    const track = this.video.value;
    const isMirrored = track === this.tracks.peek().camera && track?.getSettings().facingMode !== 'environment';
    return track && { stream: new MediaStream([track]), isMirrored };
  });

  readonly devices = computed(() =>
    this.inputs.value.flatMap(({ kind, deviceId: id, label }): InputDevice[] => {
      if (kind === 'audiooutput' || !id) return [];
      const source = SOURCES[kind];
      return [{ source, id, label, isSelected: this.tracks.value[source]?.getSettings().deviceId === id }];
    }),
  );

  constructor(private readonly end: AbortSignal) {
    navigator.mediaDevices?.addEventListener('devicechange', () => void this.listDevices(), { signal: end });
    end.addEventListener('abort', () => (['microphone', 'camera', 'screen'] as const).forEach(one => this.stop(one)));
  }

  /** Asks for both devices in one prompt. If that fails, one of them may still work. */
  async start(withVideo: boolean): Promise<void> {
    if (withVideo && (await this.capture('microphone', 'camera'))) return;
    const failure = this.failure.peek();
    if (await this.capture('microphone')) this.failure.value = failure && { ...failure, source: 'camera' };
  }

  async setMuted(isMuted: boolean): Promise<void> {
    this.isMuted.value = isMuted;
    this.suspendMicrophone(false);
    if (!isMuted && (!this.audio.peek() || this.isInterrupted)) await this.capture('microphone');
  }

  suspendMicrophone(isSuspended: boolean): void {
    this.isSuspended.value = isSuspended;
    const track = this.audio.peek();
    if (track) this.applyMute(track);
  }

  private applyMute(microphone: MediaStreamTrack): void {
    microphone.enabled = !this.isMuted.peek() && !this.isSuspended.peek();
  }

  async setCamera(isOn: boolean): Promise<void> {
    if (!isOn) this.stop('camera');
    else if (await this.capture('camera')) this.stop('screen');
  }

  async setScreenSharing(isOn: boolean): Promise<void> {
    if (!isOn) this.stop('screen');
    // The camera stays off afterwards, since the browser can end the sharing at any time.
    else if (await this.capture('screen')) this.stop('camera');
  }

  async flipCamera(): Promise<void> {
    const { facingMode, deviceId } = this.tracks.peek().camera?.getSettings() ?? {};
    if (facingMode) {
      this.choices.camera = { facingMode: facingMode === 'user' ? 'environment' : 'user' };
      await this.capture('camera');
      if (this.tracks.peek().camera?.getSettings().deviceId !== deviceId) return;
    }
    const cameras = this.devices.peek().filter(({ source }) => source === 'camera');
    const next = cameras[(cameras.findIndex(({ id }) => id === deviceId) + 1) % cameras.length];
    if (next) await this.select(next);
  }

  async select({ source, id }: InputDevice): Promise<void> {
    this.choices[source] = { deviceId: { exact: id } };
    await (source === 'camera' ? this.setCamera(true) : this.capture(source));
  }

  /** Starts or replaces the tracks of these sources. Returns false if that has failed. */
  private async capture(...sources: [Source, ...Source[]]): Promise<boolean> {
    if (this.end.aborted) return false;
    // Phones cannot open two cameras at once.
    for (const source of sources) this.stop(source);
    this.failure.value = undefined;
    const request = this.request(sources);
    for (const source of sources) this.requests.set(source, request);
    try {
      const stream = await request;
      for (const source of sources) {
        const track = required(
          (source === 'microphone' ? stream.getAudioTracks() : stream.getVideoTracks())[0],
          'track',
        );
        if (this.requests.get(source) === request) this.use(source, track);
        else track.stop();
      }
    } catch (e) {
      this.fail(sources[0], reasonOf(e));
      return false;
    }
    void this.listDevices();
    return true;
  }

  private request(sources: readonly Source[]): Promise<MediaStream> {
    if (sources.includes('screen')) return navigator.mediaDevices.getDisplayMedia({ video: SCREEN });
    return navigator.mediaDevices.getUserMedia({
      audio: sources.includes('microphone') && this.choices.microphone,
      video: sources.includes('camera') && { ...CAMERA, ...this.choices.camera },
    });
  }

  private use(source: Source, track: MediaStreamTrack): void {
    if (source === 'microphone') {
      this.applyMute(track);
      this.isInterrupted = false;
      // The user then sees that they are muted, so the microphone must not open again by itself.
      track.onmute = track.onunmute = ({ type }) => {
        if (track !== this.audio.peek()) return;
        this.isInterrupted = type === 'mute';
        if (this.isInterrupted) void this.setMuted(true);
      };
    }
    if (source === 'screen') track.contentHint = 'detail';
    track.onended = () => {
      this.stop(source);
      if (source !== 'screen') this.fail(source, 'missing');
    };
    this.tracks.value = { ...this.tracks.peek(), [source]: track };
  }

  /** Reports a failure. The next attempt uses the default device, since the chosen one may be unplugged. */
  private fail(source: Source, reason: CaptureFailure['reason']): void {
    if (source !== 'screen') this.choices[source] = {};
    this.failure.value = { source, reason };
  }

  private stop(source: Source): void {
    this.requests.delete(source);
    this.tracks.peek()[source]?.stop();
    this.tracks.value = { ...this.tracks.peek(), [source]: undefined };
  }

  private async listDevices(): Promise<void> {
    this.inputs.value = await navigator.mediaDevices.enumerateDevices().catch(() => []);
  }
}
