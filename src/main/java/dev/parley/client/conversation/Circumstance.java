package dev.parley.client.conversation;

import dev.parley.client.content.Content;

/// What can keep a record from counting, whatever its author's role. The switches are exhaustive,
/// so a new circumstance or type of content does not compile until its rule is decided.
enum Circumstance {
  /// The reader has blocked a key of the author, and the chat is a group.
  BLOCKED_IN_GROUP,
  /// The record is dated after the key's retirement, so a thief has signed it.
  AFTER_RETIREMENT,
  /// A purge or an account deletion covers the record.
  PURGED,
  /// The group is listed, so that a node can add any key, and the roster has never admitted this
  /// one.
  STRANGER;

  /// Whether this circumstance applies to a record, and makes readers ignore it.
  boolean excludes(Posted record, ChatFacts facts) {
    return ignores(record.isText() ? Content.Type.TEXT : record.content().type())
        && holds(record, facts);
  }

  private boolean holds(Posted record, ChatFacts facts) {
    return switch (this) {
      case BLOCKED_IN_GROUP -> facts.peer() == null && facts.blocked().test(record.author());
      case AFTER_RETIREMENT -> facts.wasRetired().test(record.author(), record.hlc());
      case PURGED -> facts.isPurged(record);
      case STRANGER -> facts.isStranger(record.author());
    };
  }

  private boolean ignores(Content.Type type) {
    return switch (this) {
      case AFTER_RETIREMENT, STRANGER -> true;
      case BLOCKED_IN_GROUP ->
          switch (type) {
            case TEXT, MOVED, TIMER, UNKNOWN, UNREADABLE, REACTION, VOTE, RESPONSE -> true;
            // An edit is hidden with its text, and the whole group relies on the other two.
            case EDIT, DELETE, RESTORE -> false;
          };
      case PURGED ->
          switch (type) {
            case MOVED, TIMER, UNKNOWN, UNREADABLE, REACTION, VOTE, RESPONSE -> true;
            // A purged text leaves a placeholder.
            case TEXT, EDIT, DELETE, RESTORE -> false;
          };
    };
  }
}
