package dev.parley.cli.node;

import static java.util.Objects.requireNonNullElse;

import dev.parley.base.BaseUrl;
import dev.parley.base.failure.FailureText;
import dev.parley.base.netty.PortUnavailableException;
import dev.parley.base.netty.PortUnavailableException.Reason;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.UnreachableException;
import dev.parley.node.http.server.LocalMachine;
import dev.parley.node.site.ClientFiles;
import dev.parley.node.site.WebClientVerticle;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `parley web`: serves this program's own copy of the web client, for a node that somebody else
/// runs.
public final class WebCommand extends Command implements Callable<Integer> {

  /// The start of the default port range, which lies below the ephemeral ports.
  private static final int FIRST_PORT = 20_000;

  private static final int PORTS = 10_000;

  private final Argument<URI> node =
      option("--node", "URL", URI.class, "The node, such as https://chat.example.org.").required();
  private final Argument<@Nullable Integer> port =
      option(
          "--port",
          "PORT",
          int.class,
          "The web client's port on this machine, by default always the same for the same node.",
          "On another port, your browser has neither your key nor your messages.");
  private final Argument<Boolean> noBrowser =
      flag("--no-open", "Print the web client's URL, and open no browser.");

  public WebCommand() {
    super(
        "Talk in your browser through a node that somebody else runs.",
        "The web client comes from this program and not from the node, which therefore can't take your"
            + " key.");
  }

  @Override
  public Integer call() {
    if (ClientFiles.paths().isEmpty()) {
      throw new Failure("this program was built without the web client");
    }
    try {
      // The client is never closed, since it serves until the process is stopped.
      BlockingClient link = BlockingClient.anonymous(node.get());
      int chosen = port.get() == null ? usualPort(node.get()) : port.get();
      announce(serve(link, new WebClientVerticle(node.get(), chosen), chosen), link);
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
    return NodeCommand.RUNS_ON;
  }

  /// A stable port for each node, because a browser's storage is tied to the port.
  static int usualPort(URI node) {
    String authority = node.getRawAuthority().toLowerCase(Locale.ROOT);
    return FIRST_PORT + Math.floorMod((authority + BaseUrl.prefix(node)).hashCode(), PORTS);
  }

  private static URI serve(BlockingClient link, WebClientVerticle client, int port) {
    try {
      link.await(link.vertx().deployVerticle(client));
      return client.page();
    } catch (RuntimeException e) {
      String reason =
          e.getCause() instanceof PortUnavailableException unavailable
                  && unavailable.reason() == Reason.IN_USE
              ? "it is in use; does `parley web` run for this node already?"
              : FailureText.of(requireNonNullElse(e.getCause(), e));
      throw new Failure("cannot serve the web client on port " + port + ": " + reason, e);
    }
  }

  private void announce(URI page, BlockingClient link) {
    out().println(page);
    out().flush();
    if (!"https".equals(node.get().getScheme()) && !LocalMachine.isHost(node.get().getHost())) {
      err()
          .println(
              "Without https, others on the way to the node see who writes to whom and read what is"
                  + " not end-to-end encrypted.");
    }
    try {
      link.await(link.client().node());
    } catch (UnreachableException e) {
      // Only warns, since the web client works offline and sends once the node is reachable.
      err().println(Printable.of(String.valueOf(e.getMessage())));
    }
    err().println("You receive messages while this runs. Ctrl-C ends it.");
    err().flush();
    if (!noBrowser.get()) {
      open(page);
    }
  }

  /// Opens the user's browser if possible. The address was already printed to the terminal.
  private void open(URI page) {
    List<String> opening = new ArrayList<>(browser());
    if (opening.isEmpty()) {
      return;
    }
    opening.add(page.toString());
    try {
      new ProcessBuilder(opening)
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start();
    } catch (IOException _) {
      // No browser launcher is installed, so the user has to open the printed URL.
    }
  }

  private List<String> browser() {
    String system = System.getProperty("os.name");
    if (system.startsWith("Windows")) {
      return List.of("rundll32", "url.dll,FileProtocolHandler");
    }
    if (system.startsWith("Mac")) {
      return List.of("open");
    }
    boolean hasDesktop =
        Stream.of("DISPLAY", "WAYLAND_DISPLAY")
            .anyMatch(name -> terminal().environment(name).isPresent());
    // setsid starts a new session; otherwise Ctrl-C would also stop the browser.
    return hasDesktop ? List.of("setsid", "xdg-open") : List.of();
  }
}
