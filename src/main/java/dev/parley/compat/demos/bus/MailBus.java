package dev.parley.compat.demos.bus;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import io.vertx.core.eventbus.EventBus;
import java.util.List;

/// The event bus addresses and codecs of the mail store. Its messages never leave the process.
public final class MailBus {

  /// All event bus message types. A sealed interface includes its permitted records.
  private static final List<Class<?>> MESSAGES =
      List.of(
          MailChange.Batch.class,
          MailChange.Done.class,
          MailQuery.class,
          MailQuery.Letters.class,
          MailQuery.NameValue.class,
          LetterPage.class,
          MailStats.class);

  private MailBus() {}

  /// Returns the address that consumes [MailChange.Batch], and replies with [MailChange.Done].
  public static String writer(Addresses node) {
    return node.prefix() + "mail";
  }

  /// Returns the address that serves any [MailQuery].
  public static String reader(Addresses node) {
    return node.prefix() + "mail-reader";
  }

  public static void registerCodecs(EventBus bus) {
    MESSAGES.forEach(type -> BusCodec.register(bus, type));
  }
}
