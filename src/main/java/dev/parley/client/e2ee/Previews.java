package dev.parley.client.e2ee;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Decrypts the previews in a list of conversations. */
final class Previews {

  /** The limit of conversations for which an extra request is sent to find the key. */
  private static final int MAX_REQUESTS = 8;

  private final ParleyClient client;
  private final Opener opener;
  private final MessageReader reader;

  Previews(ParleyClient client, Opener opener, MessageReader reader) {
    this.client = client;
    this.opener = opener;
    this.reader = reader;
  }

  Future<List<Conversation>> open(List<Conversation> conversations) {
    return client
        .compute(() -> conversations.stream().map(this::open).toList())
        .compose(
            opened -> {
              List<Conversation> all = new ArrayList<>(opened);
              Future<Void> done = Future.succeededFuture();
              int requests = 0;
              for (int i = 0; i < all.size() && requests < MAX_REQUESTS; i++) {
                if (isSealed(all.get(i))) {
                  int index = i;
                  requests++;
                  done =
                      done.compose(
                              before -> read(all.get(index)).map(found -> all.set(index, found)))
                          .mapEmpty();
                }
              }
              return done.map(all);
            });
  }

  private static boolean isSealed(Conversation conversation) {
    Preview last = conversation.last();
    return last != null
        && last.text().isEmpty()
        && (last.controlOmitted() || SealedControl.isIn(last.control()));
  }

  private Conversation open(Conversation conversation) {
    return isSealed(conversation)
        ? opener.open(conversation).map(it -> with(conversation, it)).orElse(conversation)
        : conversation;
  }

  /** Fetches the whole message and, if necessary, the message that holds its key. */
  private Future<Conversation> read(Conversation conversation) {
    return client
        .messages(conversation.recipient(), MessageFilter.latest(1))
        .compose(page -> reader.read(conversation.recipient(), page.messages()))
        .map(
            opened ->
                opened.messages().stream()
                    .filter(read -> read.protection() instanceof Protection.Encrypted)
                    .filter(read -> read.message().key().equals(conversation.last().id()))
                    .map(ReadMessage::message)
                    .map(it -> new Draft(it.text(), it.type(), it.control()))
                    .findFirst())
        .map(found -> found.map(it -> with(conversation, it)).orElse(conversation));
  }

  private static Conversation with(Conversation conversation, Draft content) {
    Preview last = conversation.last();
    return conversation.withLast(
        new Preview(
            last.id(),
            last.author(),
            last.ts(),
            last.hlc(),
            content.type(),
            content.text(),
            content.control(),
            false));
  }
}
