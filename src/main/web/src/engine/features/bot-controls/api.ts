/** What the UI can do with the buttons and commands of bots. */
import type { Address, ChatId, Message, MessageId } from '../../../model';
import type { BotAnswer, CommandMenu } from './codecs';

declare module '../../../model/features' {
  interface UserFeatures {
    readonly botControls: () => Promise<BotControls>;
  }
}

export interface BotControls {
  /** Returns the commands that a bot offers in dialogs or in groups. Reactive. */
  menuOf(bot: Address, isDialog: boolean): CommandMenu;
  /** Returns each bot's newest text that has set or removed a reply keyboard, oldest first. Reactive. */
  replyKeyboardsIn(chat: ChatId, bots: readonly Address[]): readonly MessageId[];
  /** Loads a message that may be outside the window of the open chat. */
  load(chat: ChatId, id: MessageId): Promise<Message | undefined>;
  /**
   * Presses a callback button, and resolves when the node has the press. It is never queued, so it rejects while the
   * device is offline. `onAnswer` gets the answers that come within a minute.
   */
  press(chat: ChatId, message: Message, data: string, onAnswer: (answer: BotAnswer) => void): Promise<void>;
}
