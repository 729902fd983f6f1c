package dev.parley.client.history;

import dev.parley.client.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.util.List;

/** A message as a device keeps it: with the time when it arrived, or with its content erased. */
public final class Kept {

  private final ReadMessage read;
  private final long receivedAt;
  private final Posted.Erased erased;

  /** Parsed when it is needed: most messages of a file are decoded only for their id. */
  private Posted posted;

  Kept(ReadMessage read, long receivedAt, Posted.Erased erased) {
    this.read = read;
    this.receivedAt = receivedAt;
    this.erased = erased;
  }

  /** A message that has just arrived. Its ciphertext is kept only if it is undecrypted. */
  public static Kept of(ReadMessage read, long nowMs) {
    return new Kept(
        new ReadMessage(read.message(), read.message(), read.protection()), nowMs, null);
  }

  /** The same message without its text and its control. */
  public static ReadMessage withoutContent(ReadMessage read) {
    Message old = read.message();
    Message empty =
        Message.stored(
            old.key(),
            old.chat(),
            old.kind(),
            old.peer(),
            old.type(),
            new byte[0],
            Bytes.EMPTY,
            old.directive(),
            old.signed());
    return new ReadMessage(empty, empty, read.protection());
  }

  public ReadMessage read() {
    return read;
  }

  public Hash id() {
    return read.message().key();
  }

  /** The message as the rules see it. */
  public Posted posted() {
    if (posted == null) {
      boolean isEncrypted = !(read.protection() instanceof Protection.None);
      Posted whole =
          Posted.of(read.message(), read.content(), isEncrypted, read.isShared(), receivedAt);
      posted = erased == null ? whole : whole.erase(erased);
    }
    return posted;
  }

  Hash chat() {
    return read.message().chat();
  }

  /** Whether it is a reaction, an edit or a delete. */
  public boolean isChange() {
    return Content.Type.of(read.message().type()).isChange() && !targets().isEmpty();
  }

  List<Hash> targets() {
    return posted().content().targets();
  }

  public boolean isDelete() {
    return read.message().type() == Content.Type.DELETE.number();
  }

  boolean hasMentions() {
    return !posted().content().markup().mentions().isEmpty();
  }

  /** Null unless its content is erased. */
  Posted.Erased erased() {
    return erased;
  }

  public Kept erase(Posted.Erased rest) {
    return new Kept(withoutContent(read), receivedAt, rest);
  }
}
