package dev.parley.libp2p.noise;

import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;

/// Collects writes and encrypts them: writes of one loop turn share Noise messages. At most one
/// message is held back.
final class EncryptingWriter {

  static final int MAX_PLAINTEXT = 0xffff - ChaChaPoly.TAG_LENGTH;

  private static final int LENGTH_BYTES = 2;

  /// The write queue's initial capacity. Most event loop turns write once or twice.
  private static final int USUAL_WRITES = 2;

  private final Duplex link;
  private final CipherState cipher;
  private final ArrayDeque<ByteBuf> waiting = new ArrayDeque<>(USUAL_WRITES);
  private long size;
  private boolean ended;

  EncryptingWriter(Duplex link, CipherState cipher) {
    this.link = link;
    this.cipher = cipher;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  boolean isEnded() {
    return ended;
  }

  /// Adds bytes and sends all full messages.
  void add(ByteBuf bytes) {
    if (!bytes.isReadable()) {
      bytes.release();
      return;
    }
    waiting.add(bytes);
    size += bytes.readableBytes();
    while (size >= MAX_PLAINTEXT) {
      send(MAX_PLAINTEXT);
    }
  }

  void flush() {
    if (size > 0) {
      send((int) size);
    }
  }

  /// Flushes, and half-closes the underlying connection.
  void end() {
    ended = true;
    flush();
    link.end();
  }

  void drop() {
    waiting.forEach(ByteBuf::release);
    waiting.clear();
    size = 0;
  }

  private void send(int count) {
    byte[] frame = new byte[LENGTH_BYTES + count + ChaChaPoly.TAG_LENGTH];
    int sealed = count + ChaChaPoly.TAG_LENGTH;
    frame[0] = (byte) (sealed >>> 8);
    frame[1] = (byte) sealed;
    gather(frame, count);
    cipher.seal(frame, LENGTH_BYTES, count);
    link.write(Unpooled.wrappedBuffer(frame));
  }

  private void gather(byte[] frame, int count) {
    int at = LENGTH_BYTES;
    int end = at + count;
    while (at < end) {
      ByteBuf first = waiting.element();
      int part = Math.min(end - at, first.readableBytes());
      first.readBytes(frame, at, part);
      at += part;
      if (!first.isReadable()) {
        waiting.remove();
        first.release();
      }
    }
    size -= count;
  }
}
