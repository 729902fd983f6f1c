package dev.parley.cli;

import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Thousands of clients in one thread, each with a connection of its own. */
final class Crowd implements AutoCloseable {

  private static final byte[] LENGTH = "content-length: ".getBytes(StandardCharsets.US_ASCII);
  private static final long RETRY_NANOS = 1_000_000_000L;

  /** Stands for a connection that ended without an answer. */
  static final int CLOSED = 0;

  private final Selector selector = Selector.open();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(256 << 10);
  private final InetSocketAddress node;
  private final List<Client> clients = new ArrayList<>();
  private final Queue<Client> retrying = new ArrayDeque<>();
  private final Map<Integer, Integer> answers = new TreeMap<>();
  private int busy;

  Crowd(URI node) throws IOException {
    this.node = new InetSocketAddress(node.getHost(), node.getPort());
  }

  /**
   * A client that sends each request when the one before is answered.
   *
   * @param requests each signed when it is sent, and again when it is repeated
   */
  Client add(Iterator<Supplier<byte[]>> requests) throws IOException {
    return add(null, requests);
  }

  /**
   * The same from another address of this machine.
   *
   * @param from such as 127.0.0.2, null for any
   */
  Client add(InetAddress from, Iterator<Supplier<byte[]>> requests) throws IOException {
    Client client = new Client(from, requests);
    clients.add(client);
    client.connect();
    return client;
  }

  /** How many answers came with each status, {@link #CLOSED} for none. */
  Map<Integer, Integer> answers() {
    return answers;
  }

  /** Clients that have not got all of their answers. */
  int busy() {
    return busy;
  }

  /** Lets them all talk until everything is answered, at most so long. */
  Crowd run(Duration patience) throws IOException {
    long end = System.nanoTime() + patience.toNanos();
    while (busy > 0 && System.nanoTime() - end < 0) {
      selector.select(key -> ((Client) key.attachment()).ready(), 20);
      long now = System.nanoTime();
      while (!retrying.isEmpty() && now - retrying.peek().retryAt > 0) {
        retrying.poll().again();
      }
    }
    return this;
  }

  @Override
  public void close() throws IOException {
    for (Client client : clients) {
      client.channel.close();
    }
    selector.close();
  }

  static byte[] get(RequestSigner user, String path) {
    long now = System.currentTimeMillis();
    return request("GET", path, user.request("GET", path, now, new byte[0]), "");
  }

  static byte[] send(RequestSigner from, Address to, String text) {
    Signed signed =
        from.record(
                System.currentTimeMillis(),
                unsigned -> Message.dialog(to, 0, text, Bytes.EMPTY, unsigned))
            .signed();
    return request("POST", "/dialogs/" + to + "/messages", signed, "{\"text\":\"" + text + "\"}");
  }

  static byte[] request(String method, String path, Signed signed, String body) {
    StringBuilder text = new StringBuilder(600 + body.length());
    text.append(method).append(' ').append(path).append(" HTTP/1.1\r\nHost: localhost");
    text.append("\r\nX-User: ").append(signed.author());
    text.append("\r\nX-Ts: ").append(signed.originTs());
    text.append("\r\nX-Node: ").append(signed.origin());
    text.append("\r\nX-Sig: ").append(signed.signature().toHex());
    text.append("\r\nX-Sig-Version: ").append(signed.version());
    if (!body.isEmpty()) {
      text.append("\r\nContent-Type: application/");
      text.append(path.startsWith("/files/") ? "octet-stream" : "json");
      text.append("\r\nContent-Length: ").append(body.length());
    }
    return text.append("\r\n\r\n").append(body).toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** One of them. */
  final class Client {

    private final InetAddress from;
    private final Iterator<Supplier<byte[]>> requests;
    private SocketChannel channel;
    private SelectionKey key;
    private Supplier<byte[]> request;
    private ByteBuffer unsent;
    private byte[] head = new byte[512];
    private int headLength;
    private long left;
    private int status;
    private long retryAt;
    private boolean retries;
    private boolean deaf;
    private boolean stays;

    private Client(InetAddress from, Iterator<Supplier<byte[]>> requests) {
      this.from = from;
      this.requests = requests;
      busy++;
    }

    /** Tries again a second after 429, 503 or the end of its connection, as a good client does. */
    Client retries() {
      retries = true;
      return this;
    }

    /** Keeps its connection when everything is answered. */
    Client stays() {
      stays = true;
      return this;
    }

    /** Never reads what comes. */
    Client deaf() throws IOException {
      deaf = true;
      channel.setOption(StandardSocketOptions.SO_RCVBUF, 2_048);
      return this;
    }

    private void connect() throws IOException {
      channel = SocketChannel.open();
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      if (deaf) {
        channel.setOption(StandardSocketOptions.SO_RCVBUF, 2_048);
      }
      if (from != null) {
        channel.bind(new InetSocketAddress(from, 0));
      }
      channel.connect(node);
      key = channel.register(selector, SelectionKey.OP_CONNECT, this);
    }

    private void ready() {
      try {
        if (key.isConnectable()) {
          channel.finishConnect();
          write(request == null ? requests.next() : request);
        } else if (key.isWritable()) {
          writeMore();
        }
        if (key.isReadable()) {
          read();
        }
      } catch (IOException gone) {
        ended(CLOSED);
      }
    }

    private void write(Supplier<byte[]> next) throws IOException {
      request = next;
      unsent = ByteBuffer.wrap(next.get());
      headLength = 0;
      left = 0;
      status = 0;
      writeMore();
    }

    private void writeMore() throws IOException {
      channel.write(unsent);
      int reading = deaf ? 0 : SelectionKey.OP_READ;
      key.interestOps(unsent.hasRemaining() ? reading | SelectionKey.OP_WRITE : reading);
    }

    private void read() throws IOException {
      buffer.clear();
      int count = channel.read(buffer);
      if (count < 0) {
        throw new IOException("closed");
      }
      buffer.flip();
      while (buffer.hasRemaining() && status == 0) {
        head(buffer.get());
      }
      if (status != 0) {
        left -= buffer.remaining();
        if (left <= 0) {
          ended(status);
        }
      }
    }

    private void head(byte next) {
      if (headLength == head.length) {
        head = Arrays.copyOf(head, 2 * head.length);
      }
      head[headLength++] = next;
      if (next == '\n' && headLength > 3 && head[headLength - 3] == '\n') {
        String text = new String(head, 0, headLength, StandardCharsets.US_ASCII);
        status = Integer.parseInt(text.substring(9, 12));
        int length = text.indexOf(new String(LENGTH, StandardCharsets.US_ASCII));
        left =
            length < 0
                ? 0
                : Long.parseLong(
                    text.substring(length + LENGTH.length, text.indexOf('\r', length)));
      }
    }

    private void ended(int how) {
      answers.merge(how, 1, Integer::sum);
      if (retries && (how == CLOSED || how == 429 || how == 503)) {
        retryAt = System.nanoTime() + RETRY_NANOS;
        retrying.add(this);
        if (how == CLOSED) {
          closeQuietly();
        } else {
          key.interestOps(0);
        }
        return;
      }
      if (how == CLOSED || !requests.hasNext()) {
        busy--;
        if (stays && how != CLOSED) {
          key.interestOps(0);
        } else {
          closeQuietly();
        }
        return;
      }
      again(requests.next());
    }

    private void again() throws IOException {
      if (channel.isOpen()) {
        again(request);
      } else {
        connect();
      }
    }

    private void again(Supplier<byte[]> next) {
      try {
        write(next);
      } catch (IOException gone) {
        ended(CLOSED);
      }
    }

    private void closeQuietly() {
      try {
        channel.close();
      } catch (IOException gone) {
        // It is.
      }
    }
  }
}
