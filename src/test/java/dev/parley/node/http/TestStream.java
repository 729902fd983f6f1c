package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The event stream of a user, read from a socket whose pace a test decides.
public final class TestStream implements AutoCloseable {

  private static final int PATIENCE_MS = 20_000;

  /// What the node wrote up to an empty line. Members that it did not write are null.
  public record Block(String id, String kind, JsonObject data, String text) {

    static Block parse(String text) {
      String data = field(text, "data: ");
      return new Block(
          field(text, "id: "),
          field(text, "event: "),
          data == null ? null : new JsonObject(data),
          text);
    }

    private static String field(String text, String name) {
      return text.lines()
          .filter(line -> line.startsWith(name))
          .map(line -> line.substring(name.length()))
          .findFirst()
          .orElse(null);
    }
  }

  private final Socket socket;
  private final InputStream input;
  private String head;
  private int left;

  private TestStream(Socket socket, int port, String request) throws IOException {
    this.socket = socket;
    socket.connect(new InetSocketAddress("127.0.0.1", port));
    socket.setSoTimeout(PATIENCE_MS);
    input = new BufferedInputStream(socket.getInputStream());
    write(request);
  }

  /// Asks for the stream of a user where he was, or where he is if `after` is null. Does not wait
  /// for the answer.
  public static TestStream open(HttpTestUser user, String after) {
    return open(user.node, request(user, after));
  }

  /// The same with a small receive buffer, so that the node soon notices a client that does not
  /// read. Not for long streams of small events: Linux then drops segments, and TCP backs off.
  static TestStream openWithSmallBuffer(HttpTestUser user, String after) {
    try {
      Socket socket = new Socket();
      socket.setReceiveBufferSize(4_096);
      return new TestStream(socket, user.node.port(), request(user, after));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Opens a new stream from another address of the loopback network.
  static TestStream openFrom(String ip, HttpTestUser user) throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(ip, 0));
    return new TestStream(socket, user.node.port(), request(user, null));
  }

  public static TestStream open(HttpTestNode node, String request) {
    return open(node.port(), request);
  }

  public static TestStream open(int port, String request) {
    try {
      return new TestStream(new Socket(), port, request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String request(HttpTestUser user, String after) {
    return request(user, after == null ? "/events" : "/events?after=" + after, Map.of());
  }

  public static String request(HttpTestUser user, String path, Map<String, String> more) {
    StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\nhost: localhost\r\n");
    user.ts = Math.max(user.ts + 1, System.currentTimeMillis());
    Map<String, String> signature = user.requestHeaders("GET", path, "", user.ts);
    signature.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    more.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    return request.append("\r\n").toString();
  }

  /// The lines before the first event.
  public String head() {
    if (head == null) {
      head = readHead();
    }
    return head;
  }

  public void write(String text) {
    try {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The next event; comments and the state of the node are passed over.
  public Block next() {
    Block block = nextBlock();
    while (block.kind() == null || block.kind().equals("node")) {
      block = nextBlock();
    }
    return block;
  }

  /// The next block of lines, also one without an event.
  public Block nextBlock() {
    assertThat(head()).startsWith("HTTP/1.1 200");
    try {
      ByteArrayOutputStream text = new ByteArrayOutputStream();
      int last = 0;
      for (int next = read(); next >= 0; next = read()) {
        if (next == '\n' && last == '\n') {
          return Block.parse(text.toString(StandardCharsets.UTF_8));
        }
        text.write(next);
        last = next;
      }
      throw new AssertionError("the stream ended after " + text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Reads until the node closes the connection. Returns what came, in chunks.
  public String readToEnd() {
    try {
      return new String(input.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int read() throws IOException {
    if (left == 0) {
      left = Integer.parseInt(line(), 16);
      if (left == 0) {
        return -1;
      }
    }
    int next = input.read();
    if (--left == 0) {
      line();
    }
    return next;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.read(); next != '\n'; next = input.read()) {
      if (next < 0) {
        throw new IOException("the connection was closed within a line");
      }
      line.append((char) next);
    }
    return line.toString().trim();
  }

  private String readHead() {
    try {
      StringBuilder lines = new StringBuilder();
      for (String line = line(); !line.isEmpty(); line = line()) {
        lines.append(line).append('\n');
      }
      return lines.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
