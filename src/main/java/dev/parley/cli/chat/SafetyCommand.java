package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.e2ee.SafetyNumber;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;

/// `parley chat safety`: shows the safety number that two people compare.
final class SafetyCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> other = parameter("PERSON", String.class);

  private final Argument<Boolean> verified =
      flag("--verified", "Note on all your devices that the numbers are the same.");
  private final Argument<Boolean> unverified = flag("--unverified", "Remove that verification.");

  SafetyCommand(ChatCommand chat) {
    super(
        "Show the number that you and somebody else compare, by telephone for instance.",
        "If both see the same, nobody is intercepting. It never changes.");
    this.chat = chat;
    atMostOneOf(verified, unverified);
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      Address user = link.resolve().user(other.get());
      if (verified.get() || unverified.get()) {
        link.await(link.chat().devices().setVerified(user, verified.get()));
        chat.warnIfUnsent(link);
      } else {
        link.sync();
      }
      String number = SafetyNumber.of(link.client().address(), user);
      Optional<Instant> since = link.settings().verifiedAt(user);
      if (chat.json()) {
        JsonObject json = new JsonObject().put("number", number);
        since.ifPresent(time -> json.put("verified_ts", time.toEpochMilli()));
        out().println(json.encode());
      } else {
        out().println(number);
        since.ifPresent(time -> err().println("You verified it on " + TimeText.date(time) + '.'));
      }
    }
  }
}
