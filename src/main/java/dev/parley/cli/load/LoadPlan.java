package dev.parley.cli.load;

import dev.parley.client.WriteConcern;

/// The parameters of a load test.
///
/// @param concern the write concern of sends
/// @param connections the number of concurrent keep-alive connections
/// @param users the number of users
/// @param chats the number of their dialogs and groups
/// @param size the size of a message's ciphertext in bytes
/// @param acceptEncoding the value of the `Accept-Encoding` header
/// @param prefill how many messages to send before measuring
/// @param seed determines the users, so that a later run finds the messages of an earlier one
public record LoadPlan(
    Mode mode,
    WriteConcern concern,
    int connections,
    int users,
    int chats,
    int size,
    String acceptEncoding,
    int prefill,
    long seed) {

  public enum Mode {
    /// Sends messages to random chats. One in a hundred opens a new dialog.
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

  /// The content codings that Chromium and Firefox accept.
  public static final String BROWSER_ENCODINGS = "gzip, deflate, br, zstd";

  static final int INBOX_LINES = 500;
  static final int MIXED_WRITES_PERCENT = 80;

  public LoadPlan {
    positive(connections, "--connections");
    positive(chats, "--chats");
    positive(size, "--size");
    require(
        acceptEncoding.matches("[ -~]{1,200}"),
        "--accept-encoding takes a header value such as gzip or identity");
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
