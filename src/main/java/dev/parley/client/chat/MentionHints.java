package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Chunks;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.MentionHint;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Sends the [MentionHint]s of a text, so that it passes the mute of those whom it mentions or
/// answers. They are sent in the background and best-effort, so that they neither hold up a text
/// nor make it fail. Thread-safe.
final class MentionHints {

  /// The number of texts whose hints can be under way. Further texts get none.
  private static final int MAX_RUNNING = 32;

  private final ChatReader reader;
  private final Set<Future<?>> running = ConcurrentHashMap.newKeySet();

  MentionHints(ChatReader reader) {
    this.reader = reader;
  }

  /// Starts to send the hints of a stored text.
  void send(Recipient chat, Content.Text text, Hash id) {
    boolean addressesSomebody = !text.markup().mentions().isEmpty() || text.replyTo() != null;
    if (chat instanceof Recipient.Group && addressesSomebody && running.size() < MAX_RUNNING) {
      Future<Void> hints =
          reader.inBackground(
              () -> reader.view().find(chat, id).ifPresent(sent -> post(chat, sent)));
      running.add(hints);
      hints.onComplete(_ -> running.remove(hints));
    }
  }

  /// Completes when the hints that are under way have been sent, or have failed.
  Future<?> flush() {
    return Future.join(List.copyOf(running));
  }

  private void post(Recipient chat, ChatMessage sent) {
    if (!(sent.view().content() instanceof Content.Text text)) {
      return;
    }
    ChatFacts facts = reader.view().facts(chat);
    Optional<Address> answered =
        Optional.ofNullable(text.replyTo())
            .flatMap(id -> reader.view().find(chat, id))
            .map(ChatMessage::author);
    List<Address> users =
        Stream.concat(text.markup().mentions().stream().map(Mention::user), answered.stream())
            .map(facts.people()::currentKey)
            .filter(user -> !user.equals(facts.self()))
            .distinct()
            .toList();
    long until = sent.posted().ts() + Hlc.DAY_MS;
    if (sent.view().disappearsAt() != 0) {
      until = Math.min(until, sent.view().disappearsAt());
    }
    List<Address> to = users.contains(MentionHint.ALL) ? List.of(MentionHint.ALL) : users;
    for (List<Address> some : Chunks.of(to, Limits.DIRECTIVE_ENTRIES)) {
      Draft hint =
          Drafts.withDirective(Draft.text(sent.id().toHex()), Directive.to(some).withUntil(until));
      await(reader.client.plain().send(chat, hint, WriteConcern.COMMITTED));
    }
  }
}
