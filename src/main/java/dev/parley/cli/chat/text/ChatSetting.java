package dev.parley.cli.chat.text;

import dev.parley.base.Durations;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.devices.SharedSettings;
import io.vertx.core.Future;
import java.time.Instant;

/** What the user can choose for a chat on all devices, by a command of the same name. */
public enum ChatSetting {
  MUTE("Let only mentions ring in a chat.", "Muted. Only mentions ring the bell here."),
  UNMUTE("Let all messages of a chat ring again.", "Unmuted."),
  PIN("List a chat first.", "Pinned."),
  UNPIN("List a pinned chat by its latest activity again.", "Unpinned."),
  ARCHIVE("List a chat last, until somebody writes there.", "Archived."),
  UNARCHIVE("List an archived chat with the others again.", "No longer archived.");

  private final String help;
  private final String done;

  ChatSetting(String help, String done) {
    this.help = help;
    this.done = done;
  }

  public String help() {
    return help;
  }

  /**
   * Makes the change, and returns what to tell the user.
   *
   * @param time for how long to mute, such as 8h; empty for always
   */
  public Future<String> apply(ChatClient client, Recipient chat, String time) {
    DevicesClient devices = client.devices();
    Instant now = Instant.ofEpochMilli(client.encrypted().plain().nowMs());
    Future<Void> changed =
        switch (this) {
          case MUTE ->
              devices.mute(
                  chat, time.isEmpty() ? SharedSettings.ALWAYS : now.plus(Durations.parse(time)));
          case UNMUTE -> devices.unmute(chat);
          case PIN, UNPIN -> devices.setPinned(chat, this == PIN);
          case ARCHIVE ->
              client
                  .messages(chat, MessageFilter.latest(1))
                  .map(
                      answer -> answer.page().messages().stream().mapToLong(ChatMessage::hlc).max())
                  .compose(newest -> devices.archive(chat, newest.orElse(0)));
          case UNARCHIVE -> devices.unarchive(chat);
        };
    return changed.map(done);
  }
}
