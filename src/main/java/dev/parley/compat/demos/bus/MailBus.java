package dev.parley.compat.demos.bus;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import io.vertx.core.eventbus.EventBus;
import java.util.List;

/** The addresses and codecs of the mail on the event bus. Its messages never leave the process. */
public final class MailBus {

  /** All messages; a sealed interface stands for its records. */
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

  /** Takes {@link MailChange.Batch}, answers {@link MailChange.Done}. */
  public static String writer(Addresses node) {
    return node.prefix() + "mail";
  }

  /** Answers any {@link MailQuery}. */
  public static String reader(Addresses node) {
    return node.prefix() + "mail-reader";
  }

  public static void registerCodecs(EventBus bus) {
    MESSAGES.forEach(type -> BusCodec.register(bus, type));
  }
}
