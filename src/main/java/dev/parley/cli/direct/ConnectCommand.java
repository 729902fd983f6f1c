package dev.parley.cli.direct;

import dev.parley.base.HostPort;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.LineConsole;
import dev.parley.compat.direct.DirectClient;
import dev.parley.compat.direct.DirectOptions;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;

/// `parley connect`: opens a direct session with a listening peer.
public final class ConnectCommand extends Command implements Callable<Integer> {

  private final DirectFlags flags = new DirectFlags(this);
  private final Argument<String> address =
      parameter("ADDRESS", String.class, "HOST:PORT, HOST, or PORT on this machine.");

  public ConnectCommand() {
    super("Connect to somebody who listens with Parley or p2p-chat, and chat directly.");
  }

  @Override
  public Integer call() {
    HostPort where = flags.address(address.get());
    Nickname nickname = flags.nickname();
    DirectOptions options = flags.options();
    Vertx vertx = Await.vertx();
    try (LineConsole screen = flags.screen()) {
      DirectChat chat = new DirectChat(screen, nickname, false);
      String there = HostPort.inUrl(where.host()) + ":" + where.port();
      chat.join(
          chat.await(
              DirectClient.connect(vertx, where.host(), where.port(), options),
              "no session with " + there));
      return chat.run();
    } finally {
      vertx.close();
    }
  }
}
