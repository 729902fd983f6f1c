/** What the UI sees of calls. docs/protocol/calls.md describes the protocol. */
import type { ReadonlySignal } from '@preact/signals';
import type { ChatId, Conversation, Message, Person, Problem, Time } from '../../../model';
import type { CallState } from './call-state';
import type { Invitation } from './format';

declare module '../../../model/features' {
  interface UserFeatures {
    readonly calls: Calls;
  }
}

export interface Calls {
  /** The calls that the user can join or is in, newest first. */
  readonly active: ReadonlySignal<readonly Call[]>;
  /** The call that should ring now, even if the user is in another one. */
  readonly incoming: ReadonlySignal<Call | undefined>;
  /** This tab's call. It stays after its end, until it is dismissed or replaced. */
  readonly current: ReadonlySignal<CallSession | undefined>;
  /** Whether a chat has calls. Reactive. */
  mayCall(chat: Conversation): boolean;
  /** Returns the call to which a message invites. Reactive. */
  callOf(chat: ChatId, message: Message): Call | undefined;
  /** Returns a chat's calls that were recently active, or are its last message. Reactive. */
  recentIn(chat: ChatId): readonly Call[];
  /** Adds a chat's stored calls to `active`. Those that arrive later are added without this. */
  load(chat: ChatId): Promise<void>;
  /**
   * Starts a call, or joins the one in which others are waiting. Like `join`, it hangs up the current call, and rejects
   * only if its code cannot be loaded.
   * @param text the words for clients without calls
   */
  start(chat: ChatId, withVideo: boolean, text: string): Promise<void>;
  join(call: Call, withVideo: boolean): Promise<void>;
  decline(call: Call): Promise<void>;
  /** Hangs up if necessary, and clears `current`. */
  dismiss(): void;
  /** Sends data through each path to the relay of the node in use. The result is empty if it has no relay. */
  testRelay(): Promise<RelayPath[]>;
}

export interface Call extends CallState {
  readonly chat: Conversation;
  readonly message: Message;
  readonly invitation: Invitation;
  /** The people who are present, including the user. */
  readonly people: readonly Person[];
}

/** One device's participation in a call. */
export interface CallSession {
  readonly chat: ReadonlySignal<Conversation>;
  /** `preparing` includes the permission prompt. `waiting` means that nobody else is in the call. */
  readonly phase: ReadonlySignal<'preparing' | 'waiting' | 'connecting' | 'connected' | 'reconnecting' | 'ended'>;
  readonly ending: ReadonlySignal<Ending | undefined>;
  /** When the first connection was established, on this device's clock. */
  readonly connectedAt: ReadonlySignal<Time | undefined>;
  /** One entry for each connection. */
  readonly participants: ReadonlySignal<readonly Participant[]>;
  readonly media: MediaControls;
  hangUp(): void;
}

export type Ending =
  | {
      readonly reason:
        | 'hung_up'
        /** The other person has hung up, or the call was already over. */
        | 'over'
        | 'unanswered'
        | 'declined'
        /** The user has joined on another device. */
        | 'elsewhere'
        | 'full'
        /** The user is no longer in the chat. */
        | 'removed'
        /** Signalling worked, but ICE found no path. */
        | 'no_route'
        /** The user allows only relayed calls, and there is no relay. */
        | 'no_relay'
        | 'lost'
        /** The web client was loaded over plain HTTP. */
        | 'insecure'
        /** The browser has no WebRTC. */
        | 'unsupported';
    }
  | { readonly reason: 'failed'; readonly problem: Problem };

/** What somebody sends. A shared screen replaces the camera. */
export interface MediaState {
  readonly isMuted: boolean;
  readonly video: 'off' | 'camera' | 'screen';
}

export interface Participant extends MediaState {
  /** Identifies the connection. */
  readonly id: string;
  readonly person: Person;
  readonly state: 'connecting' | 'connected' | 'reconnecting' | 'unreachable';
  readonly isSpeaking: boolean;
  /** Separate streams, since a media element does not play before its video track has a frame. */
  readonly audioStream: MediaStream | undefined;
  readonly videoStream: MediaStream | undefined;
}

export type Source = 'microphone' | 'camera' | 'screen';

export interface CaptureFailure {
  readonly source: Source;
  readonly reason: 'denied' | 'missing' | 'busy';
}

export interface InputDevice {
  readonly source: 'microphone' | 'camera';
  readonly id: string;
  readonly label: string;
  readonly isSelected: boolean;
}

/** The user's own media. No function rejects: a failure appears in `failure`, and the call goes on. */
export interface MediaControls {
  readonly state: ReadonlySignal<MediaState>;
  readonly preview: ReadonlySignal<{ readonly stream: MediaStream; readonly isMirrored: boolean } | undefined>;
  /** The failure of the last action. */
  readonly failure: ReadonlySignal<CaptureFailure | undefined>;
  readonly devices: ReadonlySignal<readonly InputDevice[]>;
  readonly canShareScreen: boolean;
  setMuted(isMuted: boolean): Promise<void>;
  /** Silences the microphone for a while, and keeps the user's own choice. `setMuted` ends that. */
  suspendMicrophone(isSuspended: boolean): void;
  setCamera(isOn: boolean): Promise<void>;
  setScreenSharing(isOn: boolean): Promise<void>;
  /** Switches between the front and the rear camera, or else to the next one. */
  flipCamera(): Promise<void>;
  select(device: InputDevice): Promise<void>;
}

export interface RelayPath {
  readonly transport: 'udp' | 'tcp' | 'tls';
  readonly port: number;
  readonly works: boolean;
}
