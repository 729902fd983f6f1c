package dev.parley.cli.chat;

import dev.parley.base.Durations;
import dev.parley.base.MalformedException;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Poll;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `parley chat poll`: sends a poll or an event.
final class PollCommand extends MessageCommand {

  private final Argument<String> question =
      parameter("QUESTION", String.class, "Or the title of an event.");
  private final Argument<List<String>> options =
      parameters("OPTION", String.class, "2 to 12 options; none for an event.").optional();
  private final Argument<Boolean> several = flag("--several", "A vote may choose several options.");
  private final Argument<@Nullable Instant> at =
      option(
              "--at",
              "TIME",
              Instant.class,
              "Send an event, to which people answer yes, maybe or no.",
              "Such as 2027-01-09T09:30 in your time zone, or 2027-01-09T08:30Z.")
          .parsedBy(PollCommand::parseTime);
  private final Argument<@Nullable Duration> length =
      option("--for", "LENGTH", Duration.class, "How long the event takes, such as 90m or 2d.")
          .parsedBy(Durations::parse);

  PollCommand(ChatCommand chat) {
    super(chat, "Send a poll or an event.", "Everybody in the chat sees who has voted for what.");
  }

  private static Instant parseTime(String text) {
    try {
      TemporalAccessor time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(
              text.replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from);
      return Instant.from(
          time instanceof LocalDateTime local ? local.atZone(ZoneId.systemDefault()) : time);
    } catch (DateTimeParseException _) {
      throw new MalformedException("write a time such as 2027-01-09T09:30");
    }
  }

  @Override
  public void run() {
    if (at.get() == null && length.get() != null) {
      throw wrongUsage("--for needs --at");
    } else if (at.get() != null && (several.get() || !options.get().isEmpty())) {
      throw wrongUsage("an event takes neither OPTION nor --several");
    } else if (at.get() == null && options.get().size() < 2) {
      throw wrongUsage("Give at least two options, or --at for an event");
    }
    super.run();
  }

  @Override
  Future<Sent> send(BlockingClient link, Recipient recipient) {
    Poll poll =
        at.get() == null
            ? Poll.of(question.get(), options.get()).withSeveral(several.get())
            : Poll.ofEvent(
                question.get(), at.get(), Objects.requireNonNullElse(length.get(), Duration.ZERO));
    // Syncs the shared settings first, since only another device may know the dialog's timer.
    link.syncIfDue();
    return link.chat().send(recipient, Outgoing.of(poll).withConcern(WriteConcern.COMMITTED));
  }
}
