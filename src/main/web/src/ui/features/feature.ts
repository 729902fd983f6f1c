/** The places where a feature can add to the UI. */
import type { ComponentType, JSX } from 'preact';
import type { Chat, Conversation, Draft, Message, Parley, Person } from '../../model';
import type { MenuItem } from '../components/menu';
import type { Key } from '../shared/texts';
import type { Completion } from '../widgets/text/completion';

export interface FeatureContext {
  readonly parley: Parley;
  readonly chat: Chat;
}

export interface BodyProps {
  readonly context: FeatureContext;
  readonly message: Message;
  /** The words of the search that led to this message. */
  readonly searched: string | undefined;
  /** Whether this message's controls are tab stops. Only those of one message are (roving tabindex). */
  readonly isTabbable: boolean;
}

export interface MemberProps {
  readonly chat: Chat;
  readonly person: Person;
}

export interface FormProps {
  /** Sends a message, as a reply if the user has chosen one to reply to. */
  readonly onSend: (draft: Draft) => Promise<void>;
  readonly onClose: () => void;
}

interface AttachEntry extends Pick<MenuItem, 'icon'> {
  readonly label: Key;
  readonly Form: ComponentType<FormProps>;
}

/** Shows a feature's messages as lines instead of bubbles. A line has no menu, reactions or replies. */
export interface MessageLine {
  matches(message: Message): boolean;
  readonly Content: ComponentType<{ chat: Chat; message: Message }>;
}

export interface UiFeature {
  /** Replaces the text in a bubble, or returns undefined for other features' messages. It must not use hooks. */
  messageBody?(props: BodyProps): JSX.Element | undefined;
  /** Shown at the end of the bubble of a text with a keyboard. It must not use hooks. */
  messageKeyboard?(props: BodyProps): JSX.Element | undefined;
  readonly messageLine?: MessageLine;
  /** An entry in the menu of a message. */
  messageAction?(context: FeatureContext, message: Message): MenuItem | undefined;
  /** What the user should know before forwarding one of the feature's messages. */
  forwardNotice?(message: Message): string | undefined;
  readonly attachEntries?: readonly AttachEntry[];
  /** Buttons in the header of a chat. Reactive. */
  headerActions?(context: FeatureContext): readonly MenuItem[];
  /** Shown above the messages. */
  readonly ChatBar?: ComponentType<{ chat: Chat }>;
  /** Lies over the messages, without moving them. */
  readonly LogOverlay?: ComponentType<{ chat: Chat }>;
  /** Shown above the composer. It calls `onSend` after it has sent a message. */
  readonly ChatFoot?: ComponentType<{ chat: Chat; onSend: () => void }>;
  /** Suggests how to complete the text before the caret. Reactive. */
  complete?(typed: string): Completion | undefined;
  /** Replaces a chat's preview in the list. Reactive. */
  listPreview?(parley: Parley, chat: Conversation): JSX.Element | undefined;
  /** A line under the name on a member's sheet. */
  readonly MemberNote?: ComponentType<MemberProps>;
  /** A button in the header of the chat list. */
  readonly ListButton?: ComponentType;
  /** A row above the chats. */
  readonly ListRow?: ComponentType;
  /** Mounted on every route while the user is signed in. */
  readonly Overlay?: ComponentType;
  /** Says what others would lose. Shown to a user who is about to leave the network and delete their data. */
  readonly AccountDeletionNotice?: ComponentType;
  /** Asks the user if deleting a chat would lose more than its messages. Resolves to whether it may be deleted. */
  confirmChatDeletion?(parley: Parley, chat: Conversation): Promise<boolean>;
  /** A card in the advanced settings. */
  readonly SettingsCard?: ComponentType;
  /** A row among the operator's tools. */
  readonly OperatorRow?: ComponentType;
  /** Whether the open chat must not mark messages as read now. Reactive. */
  defersReading?(parley: Parley): boolean;
  /** Whether a reload would interrupt the user, so that no update may be offered. Reactive. */
  defersUpdate?(parley: Parley): boolean;
}
