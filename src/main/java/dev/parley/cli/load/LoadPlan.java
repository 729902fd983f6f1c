package dev.parley.cli.load;

import dev.parley.client.WriteConcern;

/// The parameters of a load test.
///
/// @param concern the write concern of sends
/// @param connections the number of concurrent keep-alive connections
/// @param users the number of users
/// @param chats how many of their dialogs are filled and read
/// @param size the size of a message in bytes
/// @param binary whether messages are random bytes in `control`, not random characters
/// @param plain whether to request uncompressed responses, unlike a browser
/// @param prefill how many messages to send before measuring
/// @param seed determines the users, so that a later run finds the messages of an earlier one
public record LoadPlan(
    Mode mode,
    WriteConcern concern,
    int connections,
    int users,
    int chats,
    int size,
    boolean binary,
    boolean plain,
    int prefill,
    long seed) {

  public enum Mode {
    /// Sends messages between random users.
    WRITES,
    /// Reads the latest 50 messages of random chats.
    READS,
    /// 80 % sends, 20 % reads.
    MIXED,
    /// Reads inboxes of 500 conversations.
    INBOX
  }

  /// The page size of a read, in messages.
  public static final int PAGE = 50;

  static final int INBOX_LINES = 500;
  static final int MIXED_WRITES_PERCENT = 80;

  public LoadPlan {
    positive(connections, "--connections");
    positive(chats, "--chats");
    positive(size, "--size");
    require(prefill >= 0, "--prefill must not be negative");
    require(users >= 2, "--users must be at least 2");
    require(
        mode != Mode.INBOX || users > INBOX_LINES,
        "--mode inbox needs --users above " + INBOX_LINES);
    require(size <= 64 * 1024, "--size must be at most 65536");
    require(connections <= 10_000, "--connections must be at most 10000");
  }

  private static void positive(int value, String name) {
    require(value > 0, name + " must be positive");
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
