package dev.parley.cli.bot;

import dev.parley.base.HostPort;
import dev.parley.cli.shell.Printable;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// Prints the gateway's URL, API token and webhooks. The methods block.
final class SecretsPrinter {

  private final PrintWriter out;
  private final boolean isJson;
  private final TelegramIds numbers;
  private final Secrets secrets;

  /// The URL at which the gateway is listening, or last was.
  private final Document url;

  private final Set<Hash> printed = new HashSet<>();

  SecretsPrinter(
      PrintWriter out, boolean isJson, Document root, TelegramIds numbers, Secrets secrets) {
    this.out = out;
    this.isJson = isJson;
    this.url = root.child("url");
    this.numbers = numbers;
    this.secrets = secrets;
  }

  void listensAt(String host, int port) {
    String reachable = host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host;
    url.set("http://" + HostPort.inUrl(reachable) + ':' + port);
  }

  boolean hasRun() {
    return !url.text().isEmpty();
  }

  /// @param start the first word of the line, or empty
  void printApi(String start, boolean withToken) {
    JsonObject line = JsonObject.of("api", url.text());
    print(start, withToken ? line.put("token", secrets.token()) : line);
  }

  void printNewHooks() {
    secrets.joined().stream().filter(group -> printed.add(group.chat())).forEach(this::printHook);
  }

  void printHook(Secrets.Group group) {
    JsonObject line =
        JsonObject.of(
            "hook", url.text() + Gateway.pathOf(group), "chat_id", numbers.of(group.recipient()));
    if (!secrets.isChosen(group.recipient())) {
      // Flags a group that the operator did not choose, since any member can add the bot to one
      // that spoofs another's title.
      line.put("added_by", "others");
    }
    print("", line.put("title", isJson ? group.title() : Printable.quoted(group.title())));
  }

  private void print(String start, JsonObject line) {
    String fields =
        line.stream().map(it -> it.getKey() + '=' + it.getValue()).collect(Collectors.joining(" "));
    out.println(isJson ? Printable.json(line) : (start + ' ' + fields).strip());
    out.flush();
  }
}
