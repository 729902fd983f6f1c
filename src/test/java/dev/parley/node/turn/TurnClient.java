package dev.parley.node.turn;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.base.Hmac;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;

/// Sends TURN requests over TCP, including hostile ones that coturn's own client cannot send. Each
/// returns its error code, or 0.
final class TurnClient implements AutoCloseable {

  static final byte TCP = 6;
  static final byte UDP = 17;

  private static final int COOKIE = 0x2112A442;
  private static final int ALLOCATE = 3;
  private static final int CREATE_PERMISSION = 8;
  private static final int USERNAME = 0x06;
  private static final int INTEGRITY = 0x08;
  private static final int ERROR = 0x09;
  private static final int PEER = 0x12;
  private static final int REALM = 0x14;
  private static final int NONCE = 0x15;
  private static final int TRANSPORT = 0x19;

  private final Socket socket;
  private final TurnCredentials credentials;
  private byte[] nonce;
  private long transaction;

  /// @param credentials null for a stranger
  TurnClient(int port, TurnCredentials credentials) throws IOException {
    this.credentials = credentials;
    socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout(60_000);
  }

  int allocate(byte protocol) throws Exception {
    byte[] transport = {protocol, 0, 0, 0};
    int challenge = send(put(request(ALLOCATE), TRANSPORT, transport));
    return credentials == null
        ? challenge
        : send(sign(put(request(ALLOCATE), TRANSPORT, transport)));
  }

  int permit(String peer) throws Exception {
    ByteBuffer request = request(CREATE_PERMISSION);
    byte[] ip = NetUtil.createByteArrayFromIpAddressString(peer);
    ByteBuffer address =
        ByteBuffer.allocate(4 + ip.length)
            .putShort((short) (ip.length == 4 ? 1 : 2))
            .putShort((short) 1);
    for (int i = 0; i < ip.length; i++) {
      address.put((byte) (ip[i] ^ request.get(4 + i)));
    }
    return send(sign(put(request, PEER, address.array())));
  }

  private ByteBuffer request(int method) {
    return ByteBuffer.allocate(512)
        .putInt(method << 16)
        .putInt(COOKIE)
        .putInt(0)
        .putLong(++transaction);
  }

  private static ByteBuffer put(ByteBuffer request, int type, byte[] value) {
    request.putInt(type << 16 | value.length).put(value).put(new byte[-value.length & 3]);
    return request.putShort(2, (short) (request.position() - 20));
  }

  private ByteBuffer sign(ByteBuffer request) throws Exception {
    put(request, USERNAME, credentials.username().getBytes(UTF_8));
    put(request, REALM, "parley".getBytes(UTF_8));
    put(request, NONCE, nonce);
    // The signed length includes the signature's own attribute.
    request.putShort(2, (short) (request.getShort(2) + 24));
    byte[] key =
        MessageDigest.getInstance("MD5")
            .digest((credentials.username() + ":parley:" + credentials.password()).getBytes(UTF_8));
    return put(
        request, INTEGRITY, Hmac.sha1(key, Arrays.copyOf(request.array(), request.position())));
  }

  private int send(ByteBuffer request) throws IOException {
    socket.getOutputStream().write(request.array(), 0, request.position());
    InputStream input = socket.getInputStream();
    ByteBuffer body =
        ByteBuffer.wrap(input.readNBytes(ByteBuffer.wrap(input.readNBytes(20)).getShort(2)));
    int error = 0;
    while (body.hasRemaining()) {
      int type = body.getShort();
      byte[] value = new byte[body.getShort()];
      body.get(value).get(new byte[-value.length & 3]);
      if (type == NONCE) {
        nonce = value;
      } else if (type == ERROR) {
        error = value[2] * 100 + value[3];
      }
    }
    return error;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
