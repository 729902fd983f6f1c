package dev.parley.client.e2ee;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.UntrustedAnswerException;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks the groups in a list of conversations against their ops, and decrypts the previews. */
final class Previews {

  /** The limit of conversations for which an extra request gets a long message or a key. */
  private static final int MAX_REQUESTS = 32;

  private final ParleyClient client;
  private final VerifiedGroups groups;

  private final MessageReader reader;

  Previews(ParleyClient client, VerifiedGroups groups, MessageReader reader) {
    this.client = client;
    this.groups = groups;

    this.reader = reader;
  }

  Future<List<Conversation>> open(List<Conversation> listed) {
    return replace(listed, line -> line.peer() == null, listed.size(), this::checkGroup)
        .compose(checked -> client.compute(() -> checked.stream().map(this::open).toList()))
        .compose(opened -> replace(opened, Previews::needsRequest, MAX_REQUESTS, this::read));
  }

  /** Replaces up to {@code limit} of the matching lines, one after the other. */
  private static Future<List<Conversation>> replace(
      List<Conversation> lines,
      Predicate<Conversation> matches,
      int limit,
      Function<Conversation, Future<Conversation>> replacement) {
    List<Conversation> all = new ArrayList<>(lines);
    Future<?> done = Future.succeededFuture();
    int count = 0;
    for (int i = 0; i < lines.size() && count < limit; i++) {
      if (matches.test(lines.get(i))) {
        int index = i;
        count++;
        done =
            done.compose(before -> replacement.apply(lines.get(index)))
                .map(found -> all.set(index, found));
      }
    }
    return done.map(all);
  }

  /** Keeps only what the group's ops confirm. A group without valid ops hides no other line. */
  private Future<Conversation> checkGroup(Conversation line) {
    return groups
        .find(line.chat())
        .compose(
            known ->
                known.title().equals(line.title()) && allowsLast(known, line)
                    ? Future.succeededFuture(known)
                    : groups.read(line.chat()))
        .map(group -> line.with(group.title(), allowsLast(group, line) ? line.last() : null))
        .recover(
            failure ->
                isFaultOfGroup(failure)
                    ? Future.succeededFuture(line.with("", null))
                    : Future.failedFuture(failure));
  }

  private static boolean allowsLast(VerifiedGroup group, Conversation line) {
    Preview last = line.last();
    return last == null || group.allows(line.kind(), last.author(), last.hlc());
  }

  private static boolean isFaultOfGroup(Throwable failure) {
    return failure instanceof UntrustedAnswerException
        || failure instanceof ApiException refusal && refusal.code().equals("not_member");
  }

  private static boolean needsRequest(Conversation line) {
    return isSealed(line) || line.last() == null && line.lastHlc() != 0;
  }

  private static boolean isSealed(Conversation line) {
    Preview last = line.last();
    return last != null && last.text().isEmpty() && SealedControl.isIn(last.control());
  }

  private Conversation open(Conversation line) {
    return isSealed(line)
        ? reader
            .open(line)
            .map(
                clear ->
                    line.withLast(line.last().with(clear.type(), clear.text(), clear.control())))
            .orElse(line)
        : line;
  }

  /** Fetches the newest message and, if necessary, the grant with its key. */
  private Future<Conversation> read(Conversation line) {
    return client
        .messages(line.recipient(), MessageFilter.latest(1))
        .compose(page -> reader.read(line.recipient(), page.messages()))
        .map(
            opened ->
                opened.messages().isEmpty()
                    ? line
                    : line.withLast(Preview.of(opened.messages().get(0).message())))
        .recover(
            failure ->
                isFaultOfGroup(failure)
                    ? Future.succeededFuture(line)
                    : Future.failedFuture(failure));
  }
}
