package dev.parley.cli.chat;

import dev.parley.cli.chat.text.ChatSetting;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.Recipient;

/** {@code parley chat mute} and {@code unmute}. */
final class ChatSettingCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final ChatSetting setting;
  private final Argument<Recipient> with = parameter(ChatCommand.RECIPIENT, Recipient.class);

  /** Null unless it mutes. */
  private final Argument<String> time;

  ChatSettingCommand(ChatCommand chat, ChatSetting setting) {
    super(setting.help(), "It holds on all your devices.");
    this.chat = chat;
    this.setting = setting;
    this.time =
        setting == ChatSetting.MUTE
            ? parameter("TIME", String.class, "Such as 8h or 1w; by default for always.").optional()
            : null;
  }

  @Override
  public void run() {
    String length = time == null || time.get() == null ? "" : time.get();
    chat.share(client -> setting.apply(client, with.get(), length));
  }
}
