package dev.parley.node.bus;

import dev.parley.protocol.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests per-page counts and hashes of some chats' messages, so that a device can skip the pages
/// that it already has.
public record Compare(List<Chat> chats) implements Query<Compare.Answer> {

  /// The maximum number of rows that one query reads.
  public static final int MAX_ROWS = 50_000;

  /// One chat to compare.
  ///
  /// @param messages the first page; each [Part] stands for one page
  /// @param ops the reader's [GroupOpsPage#cursor]: empty if it has none, null not to check
  public record Chat(Query.Messages messages, @Nullable Bytes ops) {}

  /// One page of messages.
  ///
  /// @param hash of the HLC timestamps and the first eight bytes of the ids, in the order of the
  ///   page
  /// @param next as [MessagesPage#next]
  public record Part(int count, Bytes hash, @Nullable Bytes next) {}

  /// The result for one chat.
  ///
  /// @param refusal why the chat cannot be read
  public record Result(List<Part> parts, boolean hasNewOps, @Nullable Refusal refusal) {}

  /// The comparison results for as many chats as [#MAX_ROWS] allows.
  ///
  /// @param rows the number of rows read
  public record Answer(List<Result> results, int rows) {}
}
