package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.client.GroupClient;
import dev.parley.client.Receipt;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** What /group does in both interactive chats. It never makes a group too large for encryption. */
public final class GroupChanges {

  private GroupChanges() {}

  /**
   * Runs what follows /group, except for creating one.
   *
   * @param open the open group; it throws if there is none
   * @param person finds a user by what was typed
   */
  public static Future<Receipt> run(
      EncryptedClient client,
      TypedLine order,
      Supplier<Hash> open,
      Function<String, Address> person) {
    GroupClient groups = client.plain().groups();
    return switch (order.command()) {
      case "add" -> add(client, open.get(), person.apply(order.rest()), Role.MEMBER);
      case "admin" -> add(client, open.get(), person.apply(order.rest()), Role.ADMIN);
      case "remove" -> groups.remove(open.get(), person.apply(order.rest()));
      case "title" -> groups.setTitle(open.get(), order.rest());
      case "leave" -> groups.leave(open.get());
      default -> throw new Malformed("unknown /group command; /help lists them");
    };
  }

  /** Adds a member or changes a role; fails if that would end the group's encryption. */
  private static Future<Receipt> add(EncryptedClient client, Hash group, Address user, Role role) {
    return client
        .wouldEndEncryption(group, user)
        .compose(
            ends ->
                ends
                    ? refuse("`parley chat group add` adds the member anyway")
                    : client.plain().groups().add(group, user, role));
  }

  /** Creates a group or channel; fails if the group would be too large for encryption. */
  static Future<Receipt> create(
      EncryptedClient client, ChatKind kind, String title, Map<Address, Role> others) {
    return kind == ChatKind.GROUP && others.size() >= EncryptedClient.MAX_MEMBERS
        ? refuse("`parley chat group create` creates it anyway")
        : client.plain().groups().create(kind, title, others);
  }

  private static Future<Receipt> refuse(String advice) {
    return Future.failedFuture(new Malformed("larger groups are not encrypted; " + advice));
  }
}
