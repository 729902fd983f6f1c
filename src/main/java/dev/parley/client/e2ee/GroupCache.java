package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.GroupClientImpl.History;
import dev.parley.client.RefusedException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.Domain;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.RecordCodec;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The verified ops of groups on a device. With them, a program that starts again downloads and
 * verifies only new ops. What cannot be read or written here is downloaded again. The methods
 * block.
 */
public final class GroupCache {

  /** In the place of a chat id: the entry whose cursor is the id of the user's network. */
  private static final Hash NETWORK = Hash.of(new byte[Hash.LENGTH]);

  private final DeviceStore store;

  public GroupCache(DeviceStore store) {
    this.store = store;
  }

  /** The state that follows from the kept ops of a group; null if there are none. */
  public GroupState state(Hash chat) {
    List<MemberOp> ops = read(chat).ops();
    return ops.isEmpty() ? null : GroupState.of(ops).withoutNode();
  }

  /** The kept ops of a group. */
  public List<MemberOp> ops(Hash chat) {
    return read(chat).ops();
  }

  History read(Hash chat) {
    try {
      Bytes content = store.child(chat.toHex()).read();
      return content.isEmpty() ? History.NONE : decode(content.view());
    } catch (UncheckedIOException | Malformed e) {
      return History.NONE;
    }
  }

  void write(Hash chat, History history) {
    try {
      store.child(chat.toHex()).update(old -> Bytes.of(encode(history)));
    } catch (UncheckedIOException | Malformed | RefusedException e) {
      // A full disk must not keep the user from chatting.
    }
  }

  /** The id of the private network that this device has used first; null if there is none. */
  Hash network() {
    String id = read(NETWORK).cursor();
    return id.isEmpty() ? null : Hash.parse(id);
  }

  void setNetwork(Hash id) {
    write(NETWORK, new History(List.of(), List.of(), id.toHex()));
  }

  private static byte[] encode(History history) {
    CborOutput out = new CborOutput(512 * history.ops().size());
    out.text(history.cursor()).array(history.ops().size());
    return out.toArray(history.ops().stream().map(RecordCodec::encode).toList());
  }

  private static History decode(byte[] content) {
    CborReader in = new CborReader(content);
    String cursor = in.text(content.length);
    List<MemberOp> ops = new ArrayList<>();
    for (int left = in.array(); left > 0; left--) {
      ops.add((MemberOp) RecordCodec.read(Domain.MEMBERS, in));
    }
    return new History(ops, List.of(), cursor);
  }
}
