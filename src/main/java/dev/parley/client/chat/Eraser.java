package dev.parley.client.chat;

import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Directive;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the nodes delete texts of the user, with all their edits. It needs no key. For one use
 * only.
 */
final class Eraser {

  private final EncryptedClient client;
  private final Recipient chat;
  private final List<Posted> texts;
  private final List<Hash> ids;
  private final Set<Hash> edits = new LinkedHashSet<>();

  Eraser(EncryptedClient client, Recipient chat, List<Posted> texts) {
    this.client = client;
    this.chat = chat;
    this.texts = texts;
    this.ids = texts.stream().map(Posted::id).toList();
  }

  /** The texts go last, so that a delete that was interrupted can be repeated. */
  Future<Sent> erase() {
    long oldestMs = Hlc.physicalMs(texts.stream().mapToLong(Posted::hlc).min().orElseThrow());
    MessageFilter later =
        new MessageFilter(
            PageFetch.PAGE, null, oldestMs - Limits.MAX_STAMP_DISTANCE_MS, Long.MAX_VALUE, true);
    return findEdits(later, PageFetch.MAX_REQUESTS)
        .compose(found -> send(Stream.concat(edits.stream(), ids.stream()).toList()));
  }

  /** A device keeps only the latest edit of a text, but the earlier ones have its words too. */
  private Future<Void> findEdits(MessageFilter filter, int pages) {
    return client
        .plain()
        .messages(chat, filter)
        .compose(
            page ->
                client
                    .open(chat, page.messages().stream().filter(this::mayBeEdit).toList())
                    .compose(
                        read -> {
                          read.stream()
                              .filter(
                                  one ->
                                      one.content() instanceof Content.Edit edit
                                          && ids.contains(edit.target()))
                              .forEach(edit -> edits.add(edit.record().key()));
                          return page.next() == null || pages == 1
                              ? Future.succeededFuture()
                              : findEdits(filter.next(page.next()), pages - 1);
                        }));
  }

  private boolean mayBeEdit(Message record) {
    return record.author().equals(client.plain().address())
        && record.type() != Content.Type.TEXT.number();
  }

  private Future<Sent> send(List<Hash> all) {
    List<Hash> some = all.subList(0, Math.min(all.size(), Limits.DIRECTIVE_ENTRIES));
    Draft delete =
        Draft.control(Content.Type.DELETE.number(), Bytes.EMPTY).with(Directive.erases(some));
    return client
        .plain()
        .send(chat, delete, WriteConcern.COMMITTED)
        .compose(
            receipt ->
                some.size() == all.size()
                    ? Future.succeededFuture(new Sent(receipt, false, false, List.of()))
                    : send(all.subList(some.size(), all.size())));
  }
}
