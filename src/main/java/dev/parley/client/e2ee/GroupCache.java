package dev.parley.client.e2ee;

import dev.parley.base.MalformedException;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.groups.History;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.RecordCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The persistent cache of verified group ops, so that only new ops are downloaded and verified
/// after a restart. A storage failure just causes another download. The methods block.
///
/// A group has a snapshot and a journal, so that a single op does not rewrite all others. The
/// journal is a count, with a child document for each op. Writes are nested in the update of that
/// count, which acts as the lock and makes them atomic.
public final class GroupCache {

  /// A sentinel chat id. The cursor field of its entry stores the id of the user's network.
  private static final Hash NETWORK = Hash.of(new byte[Hash.LENGTH]);

  private static final int MAX_JOURNAL_OPS = 256;

  private final DeviceStore store;

  public GroupCache(DeviceStore store) {
    this.store = store;
  }

  public @Nullable GroupState state(Hash chat) {
    return stateOf(read(chat).ops());
  }

  /// Like [#state], but without the journal, whose ops are stored before they are resolved.
  @Nullable GroupState snapshotState(Hash chat) {
    Bytes content = store.child(chat.toHex()).read();
    return content.isEmpty() ? null : stateOf(decode(content.view()).ops());
  }

  private static @Nullable GroupState stateOf(List<MemberOp> ops) {
    return ops.isEmpty() ? null : GroupState.of(ops).forClients(ops);
  }

  public List<MemberOp> ops(Hash chat) {
    return read(chat).ops();
  }

  History read(Hash chat) {
    try {
      // The journal is read first, since another process may move it into the snapshot.
      List<MemberOp> appended = journalOps(chat, journal(chat).read());
      Bytes content = store.child(chat.toHex()).read();
      return content.isEmpty() ? History.NONE : decode(content.view()).with(appended);
    } catch (StorageException | MalformedException _) {
      return History.NONE;
    }
  }

  void write(Hash chat, History history) {
    updateJournal(chat, count -> compact(chat, history, count));
  }

  /// Appends an op to the journal of an already cached group.
  void append(MemberOp op) {
    Hash chat = op.chat();
    updateJournal(
        chat,
        count -> {
          int size = size(count);
          if (size == MAX_JOURNAL_OPS) {
            History stored = read(chat);
            return stored.ops().isEmpty() ? count : compact(chat, stored.with(List.of(op)), count);
          }
          slot(chat, size).update(_ -> Bytes.of(RecordCodec.encode(op)));
          return Bytes.of(new CborOutput(Integer.BYTES).uint(size + 1L).toArray());
        });
  }

  /// The document of a group's [ReaderLog].
  DeviceStore readers(Hash chat) {
    return store.child(chat.toHex()).child("readers");
  }

  /// Writes a snapshot that includes the journal, and returns the count of the emptied journal.
  private Bytes compact(Hash chat, History history, Bytes count) {
    History all = history.with(journalOps(chat, count)).with(history.ops());
    store.child(chat.toHex()).update(_ -> Bytes.of(encode(all)));
    IntStream.range(0, size(count)).forEach(index -> slot(chat, index).update(_ -> Bytes.EMPTY));
    return Bytes.EMPTY;
  }

  private List<MemberOp> journalOps(Hash chat, Bytes count) {
    return IntStream.range(0, size(count))
        .mapToObj(index -> slot(chat, index).read())
        .filter(op -> !op.isEmpty())
        .map(op -> (MemberOp) RecordCodec.read(Domain.MEMBERS, new CborReader(op.view())))
        .toList();
  }

  private void updateJournal(Hash chat, UnaryOperator<Bytes> change) {
    try {
      journal(chat).update(change);
    } catch (StorageException | MalformedException | RefusedException _) {
      // A failed cache write is ignored, so that a full disk does not prevent chatting.
    }
  }

  private DeviceStore journal(Hash chat) {
    return store.child(chat.toHex()).child("journal");
  }

  private DeviceStore slot(Hash chat, int index) {
    return journal(chat).child(Integer.toString(index));
  }

  private static int size(Bytes count) {
    return count.isEmpty() ? 0 : new CborReader(count.view()).uint(MAX_JOURNAL_OPS);
  }

  /// The id of the private network that this device has used first.
  @Nullable Hash network() {
    String id = read(NETWORK).cursor();
    return id.isEmpty() ? null : Hash.parse(id);
  }

  void setNetwork(Hash id) {
    write(NETWORK, new History(List.of(), List.of(), id.toHex()));
  }

  /// Copies the verified roster to a new device of the same node, which then downloads only the
  /// newer ops.
  public void copyRosterTo(GroupCache other) {
    Hash network = network();
    if (network != null) {
      other.write(network, read(network));
    }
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
