/** The sample's calls. Tests play the other side, and video comes from canvases. */
import { computed, signal } from '@preact/signals';
import type {
  Call,
  Calls,
  CallSession,
  CaptureFailure,
  Ending,
  InputDevice,
  MediaState,
  Participant,
  RelayPath,
} from 'engine/features/calls/api';
import { isActive } from 'engine/features/calls/call-state';
import { callFormat } from 'engine/features/calls/format';
import type { Conversation, Message, Person } from 'model';
import { mara, message, type Scene } from './people';

/** Paints a portrait, or a slide whose border shows whether it is cropped. */
function videoOf({ address }: Person, isScreen = false): MediaStream {
  const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 400 });
  const context = canvas.getContext('2d')!;
  const stream = canvas.captureStream();
  const hue = parseInt(address.slice(-4), 16) % 360;
  const fill = (colour: string, path: string): void => {
    context.fillStyle = colour;
    context.fill(new Path2D(path));
  };
  fill(`hsl(${hue} 45% 78%)`, 'M0 0h640v400H0z');
  if (isScreen) {
    fill('white', 'M10 10h620v380H10z');
    fill('#1746a2', 'M50 40h300v24H50zM80 350V250h100v100zM260 350V190h100v160zM440 350V110h100v240z');
  } else {
    fill(`hsl(${hue + 150} 45% 32%)`, 'M190 400a130 150 0 0 1 260 0z');
    fill('#c98d62', 'M255 170a65 78 0 0 1 130 0a65 78 0 0 1-130 0');
  }
  return stream;
}

const DEVICES: readonly InputDevice[] = [
  { source: 'microphone', id: 'built-in', label: 'Built-in microphone', isSelected: true },
  { source: 'microphone', id: 'headset', label: 'Headset', isSelected: false },
  { source: 'camera', id: 'front', label: 'Front camera', isSelected: true },
  { source: 'camera', id: 'rear', label: 'Rear camera', isSelected: false },
];

function sampleMedia(withVideo: boolean) {
  const state = signal<MediaState>({ isMuted: false, video: withVideo ? 'camera' : 'off' });
  const devices = signal(DEVICES);
  const change = async (changes: Partial<MediaState>) => void (state.value = { ...state.value, ...changes });
  const select = async ({ source, id }: InputDevice) => {
    devices.value = devices.value.map(one => (one.source === source ? { ...one, isSelected: one.id === id } : one));
  };
  return {
    state,
    devices,
    preview: computed(() => (state.value.video === 'camera' ? { stream: videoOf(mara), isMirrored: true } : undefined)),
    failure: signal<CaptureFailure | undefined>(undefined),
    canShareScreen: navigator.maxTouchPoints === 0,
    setMuted: (isMuted: boolean) => change({ isMuted }),
    suspendMicrophone: (isSuspended: boolean) => void (state.value = { ...state.value, isMuted: isSuspended }),
    setCamera: (isOn: boolean) => change({ video: isOn ? 'camera' : 'off' }),
    setScreenSharing: (isOn: boolean) => change({ video: isOn ? 'screen' : 'off' }),
    flipCamera: () => select(devices.value.find(one => one.source === 'camera' && !one.isSelected)!),
    select,
  };
}

function sampleSession(chat: Conversation, withVideo: boolean) {
  const ending = signal<Ending | undefined>(undefined);
  const participants = signal<readonly Participant[]>([]);
  const connectedAt = signal<number | undefined>(undefined);
  return {
    chat: signal(chat),
    phase: computed(() => (ending.value ? 'ended' : participants.value.length > 0 ? 'connected' : 'waiting')),
    ending,
    connectedAt,
    participants,
    media: sampleMedia(withVideo),
    hangUp: () => void (ending.value = { reason: 'hung_up' }),
    /** Adds a participant. */
    connect(person: Person, { video = 'off', ...more }: Partial<Participant> = {}) {
      const videoStream = video === 'off' ? undefined : videoOf(person, video === 'screen');
      const defaults = { state: 'connected', isMuted: false, isSpeaking: false, audioStream: undefined } as const;
      connectedAt.value ??= Date.now() - 252_000;
      participants.value = [
        ...participants.value,
        { ...defaults, id: person.address, person, video, videoStream, ...more },
      ];
    },
  };
}

interface SampleCalls extends Calls {
  relayPaths: RelayPath[];
  /** Adds an invitation to a chat. */
  invite(author: Person, chat: string, isVideo: boolean, state: Partial<Call>): void;
}

export function sampleCalls(
  scenes: ReadonlyMap<string, Scene>,
  called: (name: string, ...values: unknown[]) => void,
  append: (chat: string, message: Message, unread: number) => void,
): SampleCalls {
  const all = signal<readonly Call[]>([]);
  const current = signal<CallSession | undefined>(undefined);
  const setStatus = (call: Call, status: Call['status']): void =>
    void (all.value = all.value.map(one => (one === call ? { ...one, status } : one)));
  return {
    current,
    active: computed(() => all.value.filter(isActive)),
    incoming: computed(() => all.value.find(call => call.status === 'ringing' && !call.message.own)),
    mayCall: ({ kind, peer }) => kind !== 'channel' && !peer?.isMe && !peer?.bot,
    callOf: (_, { id }) => all.value.find(call => call.message.id === id),
    load: async () => undefined,
    recentIn: id => all.value.filter(({ chat }) => chat.id === id),
    async start(chat, withVideo, text) {
      called('startCall', withVideo, text);
      current.value = sampleSession(scenes.get(chat)!.conversation, withVideo);
    },
    async join(call, withVideo) {
      called('joinCall', withVideo);
      current.value = sampleSession(call.chat, withVideo);
      setStatus(call, 'ongoing');
    },
    async decline(call) {
      called('declineCall');
      setStatus(call, 'declined');
    },
    dismiss: () => (current.value = undefined),
    relayPaths: [
      { transport: 'udp', port: 3478, works: false },
      { transport: 'tcp', port: 443, works: true },
    ],
    async testRelay() {
      return this.relayPaths;
    },
    invite(author, id, isVideo, state) {
      const chat = scenes.get(id)!.conversation;
      const device = `${all.value.length}`.padStart(32, '0');
      const invitation = { text: '📞 Call', isVideo, device, time: Date.now(), node: 'harbour' };
      const sent = message(author, invitation.time, { type: 'text', ...callFormat.encode(invitation) });
      const defaults = { presences: [], present: [], people: [author], durationMs: 252_000, expiresAt: Infinity };
      all.value = [...all.value, { ...defaults, chat, invitation, message: sent, status: 'ringing', ...state }];
      append(id, sent, chat.unread + 1);
    },
  };
}
