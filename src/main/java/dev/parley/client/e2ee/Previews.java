package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.ParleyClient;
import dev.parley.client.UntrustedAnswerException;
import java.util.ArrayList;
import java.util.List;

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

  List<Conversation> open(List<Conversation> listed) {
    List<Conversation> lines = new ArrayList<>(listed);
    lines.replaceAll(line -> line.peer() == null ? checkGroup(line) : line);
    lines.replaceAll(this::open);
    for (int i = 0, requests = 0; i < lines.size() && requests < MAX_REQUESTS; i++) {
      if (needsRequest(lines.get(i))) {
        requests++;
        lines.set(i, read(lines.get(i)));
      }
    }
    return lines;
  }

  /** Keeps only what the group's ops confirm. A group without valid ops hides no other line. */
  private Conversation checkGroup(Conversation line) {
    try {
      VerifiedGroup group = groups.find(line.chat());
      if (!group.title().equals(line.title()) || !allowsLast(group, line)) {
        group = groups.read(line.chat());
      }
      return line.with(group.title(), allowsLast(group, line) ? line.last() : null);
    } catch (RuntimeException e) {
      if (!isFaultOfGroup(e)) {
        throw e;
      }
      return line.with("", null);
    }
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
  private Conversation read(Conversation line) {
    try {
      MessagePage page = await(client.messages(line.recipient(), MessageFilter.latest(1)));
      List<ReadMessage> opened = reader.read(line.recipient(), page.messages()).messages();
      return opened.isEmpty() ? line : line.withLast(Preview.of(opened.get(0).message()));
    } catch (RuntimeException e) {
      if (!isFaultOfGroup(e)) {
        throw e;
      }
      return line;
    }
  }
}
