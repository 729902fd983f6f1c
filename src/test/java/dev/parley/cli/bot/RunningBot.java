package dev.parley.cli.bot;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.system.fixtures.Jar;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// `parley bot` in a process of its own, and a program that calls it.
final class RunningBot implements AutoCloseable {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  final Process process;
  private final Path out;
  private final Path err;
  private long offset;

  /// Its key file is `bot.json` in the directory.
  RunningBot(Path directory, String... options) throws IOException {
    out = Files.createTempFile(Files.createDirectories(directory), "bot", ".out");
    err = Files.createTempFile(directory, "bot", ".err");
    String[] words =
        Stream.concat(
                Stream.of("bot", "--key", "bot.json", "--listen", "127.0.0.1:0"),
                Stream.of(options))
            .toArray(String[]::new);
    process =
        Jar.process(directory, Map.of(), words)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
  }

  String output() {
    return read(out);
  }

  String log() {
    return read(err);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Waits for a line of the output, and returns one of its fields.
  private String field(String name, String inLine) {
    Pattern field =
        Pattern.compile("(?m)^(?=.*" + Pattern.quote(inLine) + ").*\\b" + name + "=(\\S+).*\n");
    await().until(() -> field.matcher(output()).find() || !process.isAlive());
    Matcher found = field.matcher(output());
    assertThat(found.find()).as(log()).isTrue();
    return found.group(1);
  }

  String api() {
    return field("api", "ready");
  }

  String token() {
    return field("token", "ready");
  }

  String hook(String title) {
    return field("hook", '"' + title + '"');
  }

  long chatId(String title) {
    return Long.parseLong(field("chat_id", '"' + title + '"'));
  }

  String url(String method) {
    return api() + "/bot" + token() + '/' + method;
  }

  /// @param body null for a GET
  /// @param headers names and values in turn
  static HttpResponse<String> request(String url, String body, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
    if (headers.length > 0) {
      request.headers(headers);
    }
    if (body != null) {
      request.POST(HttpRequest.BodyPublishers.ofString(body));
    }
    return await(HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
  }

  /// Posts a multipart form with the boundary `b`, in one HTTP chunk for each string.
  HttpResponse<String> postInChunks(String method, String... chunks) {
    List<byte[]> bytes = Stream.of(chunks).map(it -> it.getBytes(StandardCharsets.UTF_8)).toList();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url(method)))
            .header("Content-Type", "multipart/form-data; boundary=b")
            .POST(HttpRequest.BodyPublishers.ofByteArrays(bytes))
            .build();
    return await(HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
  }

  /// The whole answer. The parameters are names and values in turn.
  JsonObject attempt(String method, Object... parameters) {
    JsonObject json = new JsonObject();
    for (int i = 0; i < parameters.length; i += 2) {
      json.put((String) parameters[i], parameters[i + 1]);
    }
    return new JsonObject(
        request(url(method), json.encode(), "Content-Type", "application/json").body());
  }

  JsonObject call(String method, Object... parameters) {
    JsonObject answer = attempt(method, parameters);
    assertThat(answer.getBoolean("ok")).as(answer.encode()).isTrue();
    return answer.getValue("result") instanceof JsonObject result ? result : answer;
  }

  /// Confirms the last update, and waits for the next.
  JsonObject nextUpdate() {
    JsonObject update =
        await()
            .until(
                () ->
                    call("getUpdates", "offset", offset, "limit", 1, "timeout", 10)
                        .getJsonArray("result"),
                updates -> !updates.isEmpty())
            .getJsonObject(0);
    offset = update.getLong("update_id") + 1;
    return update;
  }

  /// Sends a POSIX signal, such as STOP or CONT.
  void signal(String name) throws IOException, InterruptedException {
    new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor();
  }

  /// Kills the gateway.
  @Override
  public void close() {
    await(process.destroyForcibly().onExit());
  }
}
