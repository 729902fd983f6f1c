package dev.parley.client.archive;

import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.chat.ChatStorage;
import dev.parley.client.history.Kept;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Adds some of an archive's messages to a history. It collects many, because each write reads the
 * chat's stored messages of the same 30 days.
 */
final class MessageMerge implements ArchiveReader.Visitor {

  private static final int BATCH_BYTES = 16 * 1024 * 1024;

  /** About what a message takes in memory, without its content. */
  private static final int OVERHEAD_BYTES = 700;

  private final ChatStorage storage;
  private final Predicate<Content.Type> wanted;
  private final List<ArchivedMessage> batch = new ArrayList<>();
  private Conversation chat;
  private long bytes;
  private boolean isComplete = true;

  MessageMerge(ChatStorage storage, Predicate<Content.Type> wanted) {
    this.storage = storage;
    this.wanted = wanted;
  }

  @Override
  public void messages(Conversation of, List<ArchivedMessage> messages) {
    if (!of.equals(chat) || bytes > BATCH_BYTES) {
      flush();
    }
    chat = of;
    for (ArchivedMessage one : messages) {
      if (wanted.test(Content.Type.of(one.message().type()))) {
        batch.add(one);
        bytes += OVERHEAD_BYTES + 3L * one.message().contentBytes();
      }
    }
  }

  void flush() {
    if (!batch.isEmpty()) {

      long nowMs = storage.history().nowMs();
      List<Kept> all = batch.stream().map(one -> one.toKept(nowMs)).toList();
      isComplete &=
          storage.history().whole().add(chat.chat(), storage.withoutDeleted(chat.recipient(), all));
      batch.clear();
      bytes = 0;
    }
  }

  /** Whether the history had room for all messages. */
  boolean isComplete() {
    return isComplete;
  }
}
