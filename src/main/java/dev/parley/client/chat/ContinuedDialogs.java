package dev.parley.client.chat;

import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.history.Answer;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The dialogs that go on after one of their two users has got a new key. To a node the dialog with
 * the new key is another one. This class joins the two into one row and one list of messages.
 */
final class ContinuedDialogs {
  /** The beginning of a cursor into the dialog with an earlier key: {@code k2.CURSOR}. */
  private static final Pattern CURSOR = Pattern.compile("k(\\d{1,4})\\.(.*)");

  private final EncryptedClient client;
  private final DeviceMap map;

  ContinuedDialogs(EncryptedClient client, DeviceMap map) {
    this.client = client;
    this.map = map;
  }

  /** Accepts each step from an old key to its new one. It blocks. */
  void add(NewKey change, KeyChanges changes) {
    for (Address old = change.old(); !old.equals(change.key()); ) {
      Address next = changes.nextKey(old).orElseThrow();
      map.addNewKey(old, next, client.plain().nowMs());
      old = next;
    }
  }

  /** Whether the user has accepted this new key. It blocks. */
  boolean contains(NewKey change) {
    return keysOf(change.key(), accepted()).contains(change.old());
  }

  /** The accepted new keys by the old ones, as far as the roster agrees. It blocks. */
  private Map<Address, Address> accepted() {
    Map<Address, Address> all = map.read().newKeys();
    all.entrySet()
        .removeIf(
            step ->
                !client
                    .knownKeyChanges()
                    .nextKey(step.getKey())
                    .equals(Optional.of(step.getValue())));
    return all;
  }

  /** The peer's key, and then the earlier ones, latest first. */
  private static List<Address> keysOf(Address peer, Map<Address, Address> accepted) {
    List<Address> keys = new ArrayList<>(List.of(peer));
    for (int i = 0; i < keys.size(); i++) {
      for (Map.Entry<Address, Address> step : accepted.entrySet()) {
        if (step.getValue().equals(keys.get(i)) && !keys.contains(step.getKey())) {
          keys.add(step.getKey());
        }
      }
    }
    return keys;
  }

  /** Another device may have accepted a key of which this one has not heard yet. */
  private Future<List<Address>> keysOf(Address peer) {
    return client
        .plain()
        .compute(() -> map.read().newKeys().containsValue(peer))
        .compose(
            isNew ->
                isNew
                    ? client
                        .keyChanges()
                        .compose(read -> client.plain().compute(() -> keysOf(peer, accepted())))
                    : Future.succeededFuture(List.of(peer)));
  }

  /** Leaves out the dialogs with earlier keys. */
  Future<Answer<ConversationPage>> rows(Answer<ConversationPage> answer) {
    return client
        .plain()
        .compute(
            () -> {
              Set<Address> earlier = new HashSet<>(accepted().keySet());
              List<Conversation> rows = new ArrayList<>(answer.page().conversations());
              rows.removeIf(row -> earlier.contains(row.peer()));
              return answer.with(new ConversationPage(rows, answer.page().next()));
            });
  }

  /** A page of a chat. After the oldest message with a new key come those with the old one. */
  Future<Answer<ChatPage>> messages(
      Recipient with,
      MessageFilter filter,
      BiFunction<Recipient, MessageFilter, Future<Answer<ChatPage>>> read) {
    if (!(with instanceof Recipient.Peer peer) || filter.oldestFirst()) {
      return read.apply(with, filter);
    }
    return keysOf(peer.address())
        .compose(
            keys -> {
              Matcher cursor = CURSOR.matcher(Objects.toString(filter.after(), ""));
              if (!cursor.matches()) {
                return keys.size() == 1 ? read.apply(with, filter) : page(keys, 0, filter, read);
              }
              int index = Math.min(Integer.parseInt(cursor.group(1)), keys.size() - 1);
              String after = cursor.group(2).isEmpty() ? null : cursor.group(2);
              return page(keys, index, narrowed(filter, filter.limit(), after), read);
            });
  }

  private static MessageFilter narrowed(MessageFilter filter, int limit, String after) {
    return new MessageFilter(limit, after, filter.fromMs(), filter.toMs(), false);
  }

  private Future<Answer<ChatPage>> page(
      List<Address> keys,
      int index,
      MessageFilter filter,
      BiFunction<Recipient, MessageFilter, Future<Answer<ChatPage>>> read) {
    return read.apply(new Recipient.Peer(keys.get(index)), filter)
        .compose(
            answer -> {
              ChatPage page = answer.page();
              int room = filter.limit() - page.messages().size();
              if (page.next() != null || index + 1 == keys.size()) {
                String next =
                    page.next() == null || index == 0
                        ? page.next()
                        : "k" + index + "." + page.next();
                return Future.succeededFuture(answer.with(join(index, page, null, next)));
              } else if (room <= 0) {
                return Future.succeededFuture(
                    answer.with(join(index, page, null, "k" + (index + 1) + ".")));
              }
              return page(keys, index + 1, narrowed(filter, room, null), read)
                  .map(older -> answer.with(join(index, page, older.page(), older.page().next())));
            });
  }

  /** Read positions belong to the present dialog, whose index is 0. */
  private static ChatPage join(int index, ChatPage page, ChatPage older, String next) {
    List<ChatPage> both = older == null ? List.of(page) : List.of(page, older);
    return new ChatPage(
        both.stream().flatMap(one -> one.all().stream()).toList(),
        both.stream().flatMap(one -> one.rejected().stream()).toList(),
        next,
        index == 0 ? page.peerRead() : null,
        index == 0 ? page.readPosition() : 0,
        both.stream().allMatch(ChatPage::hasAllChanges));
  }
}
