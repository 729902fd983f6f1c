package dev.parley.node;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.net.ssl.SSLException;

/// A WebSocket client that sends whatever a test says, valid or not. Blocks.
final class RawWebSocket implements AutoCloseable {

  static final int CONTINUATION = 0;
  static final int TEXT = 1;
  static final int BINARY = 2;
  static final int PING = 9;
  static final int PONG = 10;
  static final int FINAL = 0x80;

  /// The first message of both sides of a libp2p connection.
  static final byte[] HELLO = "\u0013/multistream/1.0.0\n".getBytes(StandardCharsets.US_ASCII);

  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final DataInputStream in;
  private String head;

  record Frame(int opcode, byte[] payload) {}

  private RawWebSocket(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(TIMEOUT_MILLIS);
    in = new DataInputStream(socket.getInputStream());
  }

  /// Asks for an upgrade. The headers, each as `Name: value`, replace the usual ones.
  static RawWebSocket open(int port, String... headers) throws IOException {
    return open(new Socket("127.0.0.1", port), "/", headers);
  }

  static RawWebSocket open(Socket socket, String path, String... headers) throws IOException {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("Host", "127.0.0.1");
    all.put("Connection", "Upgrade");
    all.put("Upgrade", "websocket");
    all.put("Sec-WebSocket-Version", "13");
    all.put("Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ==");
    for (String header : headers) {
      String[] parts = header.split(": ", 2);
      all.put(parts[0], parts[1]);
    }
    StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\n");
    all.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    RawWebSocket opened = new RawWebSocket(socket);
    opened.sendRaw((request + "\r\n").getBytes(StandardCharsets.US_ASCII));
    return opened;
  }

  /// The status line and the headers of the response.
  String head() throws IOException {
    StringBuilder read = new StringBuilder();
    while (head == null) {
      read.append((char) in.readUnsignedByte());
      head = read.indexOf("\r\n\r\n") < 0 ? null : read.toString();
    }
    return head;
  }

  int status() throws IOException {
    return Integer.parseInt(head().split(" ")[1]);
  }

  /// The body of a refusal.
  String body() throws IOException {
    int length = Integer.parseInt(head().replaceAll("(?is).*content-length: (\\d+).*", "$1"));
    return new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }

  /// Whether the libp2p host begins its handshake, and does not close the connection.
  boolean isAdmitted() throws IOException {
    try {
      if (status() != 101) {
        return false;
      }
      send(FINAL | BINARY, HELLO);
      return read().opcode() == BINARY;
    } catch (SocketException | EOFException | SSLException closed) {
      return false;
    }
  }

  void send(int firstByte, byte[] payload) throws IOException {
    sendRaw(frame(firstByte, payload));
  }

  /// A short frame. Its mask is zero, which leaves the payload as it is.
  static byte[] frame(int firstByte, byte[] payload) {
    return ByteBuffer.allocate(6 + payload.length)
        .put((byte) firstByte)
        .put((byte) (0x80 | payload.length))
        .putInt(0)
        .put(payload)
        .array();
  }

  void sendRaw(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /// Reads a short frame.
  Frame read() throws IOException {
    int opcode = in.readUnsignedByte() & 0xf;
    return new Frame(opcode, in.readNBytes(in.readUnsignedByte()));
  }

  /// Waits until the node closes the connection; what it has sent until then.
  byte[] awaitClose() throws IOException {
    ByteArrayOutputStream rest = new ByteArrayOutputStream();
    try {
      in.transferTo(rest);
    } catch (SocketException reset) {
      // That is a close too.
    }
    return rest.toByteArray();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
