package dev.parley.cli.direct;

import dev.parley.base.HostPort;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.LineConsole;
import dev.parley.compat.direct.DirectOptions;
import dev.parley.compat.direct.DirectServer;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley listen`: waits for direct sessions.
public final class ListenCommand extends Command implements Callable<Integer> {

  private final DirectFlags flags = new DirectFlags(this);
  private final Argument<@Nullable String> address =
      parameter(
              "ADDRESS",
              String.class,
              "HOST:PORT, or PORT for this machine only; by default 127.0.0.1:5555. 0.0.0.0:PORT"
                  + " listens on all interfaces, port 0 chooses a free port.")
          .optional();
  private final Argument<Boolean> once = flag("--once", "Stop after one session (default).");
  private final Argument<Boolean> keep = flag("--keep", "Keep listening after each session.");

  public ListenCommand() {
    super("Wait for somebody who connects with Parley or p2p-chat, and chat directly.");
    atMostOneOf(once, keep);
  }

  @Override
  public Integer call() {
    HostPort where = flags.address(address.get());
    Nickname nickname = flags.nickname();
    DirectOptions chosen = flags.options();
    // Allows one session at a time, since there is one terminal.
    DirectOptions options = chosen.withLimits(chosen.limits().withSessions(1));
    Vertx vertx = Await.vertx();
    try (LineConsole screen = flags.screen()) {
      DirectChat chat = new DirectChat(screen, nickname, keep.get());
      DirectServer server =
          chat.await(
              DirectServer.listen(vertx, where.host(), where.port(), options, chat::join),
              "cannot listen on " + HostPort.inUrl(where.host()) + ":" + where.port());
      chat.say("Listening on " + HostPort.inUrl(where.host()) + ":" + server.port());
      return chat.run();
    } finally {
      vertx.close();
    }
  }
}
