package dev.parley.cli.chat.text;

import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// Describes other people's new keys.
public final class NewKeyCommands {
  private NewKeyCommands() {}

  /// The new keys that the user can accept in a dialog, or put into a group.
  public static Future<List<NewKey>> offered(ChatClientImpl client, Recipient open) {
    return switch (open) {
      case Recipient.Peer(var peer) ->
          client
              .keyChanges()
              .unaccepted()
              .map(all ->
                  all.stream()
                      .filter(one -> List.of(one.old(), one.key()).contains(peer))
                      .toList());
      case Recipient.Group(var chat) -> client.keyChanges().offeredIn(chat);
    };
  }

  /// Returns a notice for each pending key change in a chat, with the command that accepts it.
  /// Never fails.
  public static Future<List<String>> notices(
      ChatClientImpl client, Recipient open, Function<NewKey, String> command) {
    return offered(client, open)
        .compose(offers -> lines(client, offers, one -> " To accept it: " + command.apply(one)))
        .compose(offers ->
            newSecrets(client, open)
                .map(secrets -> Stream.concat(offers.stream(), secrets.stream()).toList()))
        .otherwise(List.of());
  }

  /// A line for each person in a chat who has lately replaced the keys for encrypted messages.
  public static Future<List<String>> newSecrets(ChatClientImpl client, Recipient open) {
    return client
        .encrypted()
        .newSecrets(open)
        .map(all ->
            all.entrySet().stream()
                .map(one ->
                    one.getKey()
                        + " has replaced their keys for encrypted messages, "
                        + TimeText.date(one.getValue())
                        + ". If you doubt that it was them, ask them in another way.")
                .toList());
  }

  /// Says who has a new key, and who vouches for it. Addresses are shown, since names prove
  /// nothing.
  public static Future<List<String>> lines(
      ChatClientImpl client, List<NewKey> changes, Function<NewKey, String> ending) {
    if (changes.isEmpty()) {
      return Future.succeededFuture(List.of());
    }
    List<Address> users =
        changes.stream()
            .flatMap(one -> Stream.of(one.old(), one.confirmedBy()))
            .filter(Objects::nonNull)
            .toList();
    return client
        .names(users)
        .map(names -> changes.stream().map(one -> line(one, names) + ending.apply(one)).toList());
  }

  private static String line(NewKey change, Map<Address, String> names) {
    String voucher =
        change.confirmedBy() == null
            ? "No other admin has confirmed this, so ask them in another way."
            : who(change.confirmedBy(), names) + " confirmed this.";
    return who(change.old(), names) + " has a new key, " + change.key() + ". " + voucher;
  }

  private static String who(Address user, Map<Address, String> names) {
    String name = names.get(user);
    return name == null
        ? user.toString()
        : Printable.quoted(name) + " (" + user.toString().substring(0, 10) + ")";
  }
}
