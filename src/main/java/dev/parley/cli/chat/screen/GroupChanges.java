package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.client.GroupClient;
import dev.parley.client.Receipt;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/** What /group does in both interactive chats. */
public final class GroupChanges {

  private GroupChanges() {}

  /**
   * Runs what follows /group, except for creating one.
   *
   * @param open the open group; it throws if there is none
   * @param person finds a user by what was typed
   */
  public static Future<Receipt> run(
      GroupClient groups, TypedLine order, Supplier<Hash> open, Function<String, Address> person) {

    return switch (order.command()) {
      case "add" -> groups.add(open.get(), person.apply(order.rest()), Role.MEMBER);
      case "admin" -> groups.add(open.get(), person.apply(order.rest()), Role.ADMIN);
      case "remove" -> groups.remove(open.get(), person.apply(order.rest()));
      case "title" -> groups.setTitle(open.get(), order.rest());
      case "history" -> groups.setHistory(open.get(), HistorySetting.parse(order.rest()));
      case "leave" -> groups.leave(open.get());
      default -> throw new Malformed("unknown /group command; /help lists them");
    };
  }
}
