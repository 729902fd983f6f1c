package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Corrects a node's list of conversations, in which a change counts as the newest message. A line
 * gets the newest message that people see, after its changes, and the place of that message.
 */
final class ListPreviews {

  /** The most lines of one page that are looked up, and the most requests to fill each. */
  private static final int MAX_LINES = 32;

  private static final int MAX_REQUESTS = 4;
  private static final int CACHED = 1_024;

  private final ChatReader reader;

  /** By the id of the message that the node has listed. */
  private final Map<Hash, Optional<Preview>> found =
      Collections.synchronizedMap(new BoundedMap<>(CACHED));

  ListPreviews(ChatReader reader) {
    this.reader = reader;
  }

  Future<ConversationPage> apply(ConversationPage page) {
    List<Conversation> lines = new ArrayList<>(page.conversations());
    Future<?> done = Future.succeededFuture();
    Set<Hash> lookedUp =
        lines.stream()
            .filter(
                line -> line.last() != null && isMisleading(line.last()) && cached(line) == null)
            .limit(MAX_LINES)
            .map(Conversation::chat)
            .collect(Collectors.toSet());
    // From the end, so that the lines below have their places already.
    for (int i = lines.size() - 1; i >= 0; i--) {
      Conversation line = page.conversations().get(i);
      if (line.last() == null || !isMisleading(line.last())) {
        continue;
      }
      if (lookedUp.contains(line.chat())) {
        done = done.compose(before -> lookUp(line)).map(preview -> replace(lines, line, preview));
      } else {
        Optional<Preview> known = Objects.requireNonNullElse(cached(line), Optional.empty());
        done = done.map(before -> replace(lines, line, known));
      }
    }
    return done.map(all -> new ConversationPage(lines, page.next()));
  }

  /** Null if the line has to be looked up. */
  private Optional<Preview> cached(Conversation line) {
    Optional<Preview> known = found.get(line.last().id());
    return known == null || known.filter(this::hasDisappeared).isPresent() ? null : known;
  }

  private boolean isMisleading(Preview last) {
    boolean mayBeChange = last.type() == Content.Type.sealed(Content.Type.EDIT.number());
    return Content.Type.of(last.type()).isChange()
        || mayBeChange
        || last.type() == ReadMessage.SHARED_SETTINGS
        || last.type() == ReadMessage.LINKING
        || last.type() == ReadMessage.KEY_REQUEST
        || last.type() == Content.Type.TIMER.number()
        || hasDisappeared(last);
  }

  private boolean hasDisappeared(Preview last) {
    boolean isText = last.type() == Content.Type.TEXT.number();
    Posted text =
        new Posted(
            last.id(), last.author(), last.ts(), last.hlc(), isText, true, last.content(), 0, null);
    return text.hasDisappeared(reader.nowMs());
  }

  /** A chat that can't be read hides no other line. */
  private Future<Optional<Preview>> lookUp(Conversation line) {
    return reader
        .messages(line.recipient(), MessageFilter.latest(1), MAX_REQUESTS)
        .map(
            answer -> {
              Optional<ChatMessage> newest = answer.page().messages().stream().findFirst();
              Optional<Preview> preview = newest.map(ListPreviews::preview);
              // A line that says "deleted" can still go or come back, without a new message.
              if (!answer.isLocal() && newest.filter(one -> one.deletedBy() != null).isEmpty()) {
                found.put(line.last().id(), preview);
              }
              return preview;
            })
        .otherwise(Optional.empty());
  }

  private static Preview preview(ChatMessage message) {
    Preview written = Preview.of(message.read().message());
    if (message.deletedBy() == null && message.editedAt() == null) {
      return written;
    }
    Content shown =
        message.deletedBy() == null ? message.content() : new Content.Delete(List.of(message.id()));
    Draft draft = shown.toDraft();
    return written.with(draft.type(), draft.text(), draft.control());
  }

  /** Moves the line down, below the last one with a newer message. */
  private static Void replace(List<Conversation> lines, Conversation line, Optional<Preview> last) {
    Conversation corrected = line.withLast(last.orElse(null));
    int at = lines.indexOf(line);
    lines.remove(at);
    for (int i = at; i < lines.size(); i++) {
      at = lines.get(i).lastHlc() > corrected.lastHlc() ? i + 1 : at;
    }
    lines.add(at, corrected);
    return null;
  }
}
