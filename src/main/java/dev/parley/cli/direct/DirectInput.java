package dev.parley.cli.direct;

import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.direct.DirectSession;
import dev.parley.node.Parley;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Handles typed lines in a direct session: commands, and messages to the peer.
final class DirectInput {

  static final List<String> NAMES = List.of("/nick", "/verify", "/version", "/help", "/quit");

  private static final String HELP =
      """
      /nick NAME     change your nickname
      /verify        show the safety code and the peer's proven address
      /version       show the version of this program
      /help          show this help
      /quit          leave
      //TEXT         send a line that begins with a slash\
      """;

  private final LineConsole screen;
  private final Consumer<String> later;
  private final Runnable quit;
  private volatile Nickname nickname;
  private @Nullable DirectSession session;
  private @Nullable Address proven;

  /// @param later shows a line; thread-safe
  DirectInput(LineConsole screen, Nickname nickname, Consumer<String> later, Runnable quit) {
    this.screen = screen;
    this.nickname = nickname;
    this.later = later;
    this.quit = quit;
  }

  static String notice(String text) {
    return "-- " + text;
  }

  static String error(String text) {
    return "!! " + Printable.of(text);
  }

  String farewell() {
    return nickname.leaves();
  }

  void switchTo(@Nullable DirectSession session) {
    this.session = session;
    proven = null;
  }

  void proven(Address address) {
    proven = address;
  }

  /// Runs a line; completes when its message was sent.
  Future<Void> execute(String line) {
    String[] words = line.strip().split("\\s+", 2);
    String rest = words.length > 1 ? words[1] : "";
    switch (words[0]) {
      case "/nick" -> {
        return rename(rest);
      }
      case "/quit" -> quit.run();
      case "/help" -> screen.show(HELP);
      case "/version" -> screen.show(notice("parley " + Parley.version()));
      case "/verify" ->
          DirectFormat.verification(currentSession(), proven)
              .forEach(shown -> screen.show(notice(shown)));
      default -> {
        return say(line);
      }
    }
    return Future.succeededFuture();
  }

  private Future<Void> say(String line) {
    if (line.isEmpty() && screen.isInteractive()) {
      return Future.succeededFuture();
    }
    if (line.startsWith("/") && !line.startsWith("//")) {
      throw new Failure(
          "there is no "
              + line.split("\\s", 2)[0]
              + "; /help lists the commands, and // sends a line that begins with a slash");
    }
    String said = line.startsWith("//") ? line.substring(1) : line;
    return report(currentSession().send(nickname.says(said)));
  }

  private Future<Void> rename(String typed) {
    Nickname renamed =
        Nickname.of(typed)
            .orElseThrow(
                () -> new Failure("/nick NAME: a name has 1 to " + Nickname.MAX_BYTES + " bytes"));
    Nickname before = nickname;
    nickname = renamed;
    screen.show(notice("You are " + renamed.name() + " now."));
    return session == null
        ? Future.succeededFuture()
        : report(session.send(before.becomes(renamed)));
  }

  private DirectSession currentSession() {
    if (session == null) {
      throw new Failure("not sent: nobody is connected");
    }
    return session;
  }

  private Future<Void> report(Future<Void> outcome) {
    return outcome.onFailure(failure -> later.accept(error(String.valueOf(failure.getMessage()))));
  }
}
