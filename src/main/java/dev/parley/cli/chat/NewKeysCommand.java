package dev.parley.cli.chat;

import dev.parley.cli.chat.text.NewKeyCommands;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.Recipient;
import dev.parley.client.chat.KeyChangeClient;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `parley chat newkeys`: lists who has a new key, or accepts one.
final class NewKeysCommand extends Command implements Runnable {
  private final ChatCommand chat;

  private final Argument<@Nullable String> accept =
      option(
          "--accept", "PERSON", String.class, "Go on with the new key, in the same conversation.");

  NewKeysCommand(ChatCommand chat) {
    super("List who in your private network has a new key, and who has confirmed that.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      KeyChangeClient changes = link.chat().keyChanges();
      link.await(link.encrypted().readKeyChanges());
      List<NewKey> shown =
          accept.get() == null ? link.await(changes.list()) : List.of(find(link, accept.get()));
      if (accept.get() != null) {
        link.await(changes.accept(shown.getFirst()));
      }
      List<NewKey> open = link.await(changes.unaccepted());
      if (chat.json()) {
        shown.forEach(
            one -> out().println(json(one).put("accepted", !open.contains(one)).encode()));
      } else {
        link.await(
                NewKeyCommands.lines(
                    link.chat(),
                    shown,
                    one ->
                        open.contains(one)
                            ? " To accept it: " + command(one)
                            : " You accepted it."))
            .forEach(out()::println);
      }
    }
  }

  /// Finds a key change by the name or the address of the old key.
  static NewKey find(BlockingClient link, String person) {
    KeyChanges changes = link.await(link.encrypted().readKeyChanges());
    Address old =
        link.resolve().user(person, () -> changes.all().stream().map(NewKey::old).toList());
    return changes
        .newKey(old)
        .orElseThrow(() -> new Failure(old + " has no new key: see `parley chat newkeys`"));
  }

  static String command(NewKey change) {
    return "parley chat newkeys --accept " + change.old();
  }

  /// Returns the notices about key changes in one chat.
  static List<String> notices(BlockingClient link, Recipient with) {
    return link.await(
        NewKeyCommands.notices(
            link.chat(),
            with,
            one ->
                with instanceof Recipient.Peer
                    ? command(one)
                    : "parley chat group replace " + one.old() + " " + with));
  }

  /// Returns the notices about key changes of some dialog peers.
  static List<String> notices(BlockingClient link, Set<Address> peers) {
    return link.await(
        link.chat()
            .keyChanges()
            .unaccepted()
            .map(all -> all.stream().filter(one -> peers.contains(one.old())).toList())
            .compose(some ->
                NewKeyCommands.lines(link.chat(), some, one -> " To accept it: " + command(one)))
            .otherwise(List.of()));
  }

  private static JsonObject json(NewKey change) {
    return new JsonObject()
        .put("old", change.old().toString())
        .put("new", change.key().toString())
        .put("confirmed_by", Objects.toString(change.confirmedBy(), null));
  }
}
