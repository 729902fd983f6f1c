package dev.parley.client.e2ee;

import dev.parley.base.Internal;
import dev.parley.base.Malformed;
import dev.parley.base.SecretFile;
import dev.parley.base.Stable;
import dev.parley.client.GroupClient.History;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.Domain;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.RecordCodec;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * A cache of the verified ops of groups, in one encrypted file for each group. With it, a program
 * that starts again downloads and verifies only new ops. If a file is missing or damaged, the ops
 * are downloaded again. The methods block on the disk.
 */
@Stable
public final class GroupCache {

  /** Keeps nothing. */
  public static final GroupCache NONE = new GroupCache(null, null);

  /**
   * The size of all files together. Above it the largest are deleted, so that a stranger's huge
   * group does not evict the others.
   */
  private static final int MAX_BYTES = 64 * 1024 * 1024;

  /** In the place of a chat id: the file whose cursor is the id of the user's network. */
  private static final Hash NETWORK = Hash.of(new byte[Hash.LENGTH]);

  private final Path directory;
  private final StorageKey key;

  private GroupCache(Path directory, StorageKey key) {
    this.directory = directory;
    this.key = key;
  }

  /** A cache in a directory of its own, encrypted with the user's key. */
  public static GroupCache in(Path directory, SigningKey user) {
    Bytes purpose = Bytes.of("groups".getBytes(StandardCharsets.UTF_8));
    return new GroupCache(directory, StorageKey.of(user).derive(purpose));
  }

  /** The state that follows from the kept ops of a group; null if there are none. */
  @Internal
  public GroupState state(Hash chat) {
    List<MemberOp> ops = read(chat).ops();
    return ops.isEmpty() ? null : GroupState.of(ops);
  }

  /** The kept ops of a group. */
  @Internal
  public List<MemberOp> ops(Hash chat) {
    return read(chat).ops();
  }

  /** Adds ops that another device of the user has verified. */
  @Internal
  public void add(Hash chat, List<MemberOp> ops) {
    History kept = read(chat);
    write(chat, new History(ops, List.of(), kept.cursor()).with(kept.ops()));
  }

  History read(Hash chat) {
    try {
      return this == NONE
          ? History.NONE
          : decode(key.open(chat.view(), SecretFile.read(file(chat), MAX_BYTES)));
    } catch (IOException | Malformed e) {
      return History.NONE;
    }
  }

  void write(Hash chat, History history) {
    if (this == NONE) {
      return;
    }
    try {
      Files.createDirectories(directory);
      SecretFile.replace(file(chat), key.seal(chat.view(), encode(history)));
      evict();
    } catch (IOException e) {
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

  /** Deletes what is kept of one group. */
  public void forget(Hash chat) throws IOException {
    if (this != NONE) {
      Files.deleteIfExists(file(chat));
    }
  }

  /** Deletes what is kept of all groups. */
  public void forgetAll() throws IOException {
    for (File file : files()) {
      Files.deleteIfExists(file.toPath());
    }
  }

  private void evict() throws IOException {
    // Each size is read once, since another process may change it during the sort.
    record Sized(File file, long bytes) {}
    List<Sized> smallestFirst =
        files().stream()
            .map(file -> new Sized(file, file.length()))
            .sorted(Comparator.comparingLong(Sized::bytes))
            .toList();
    long total = 0;
    for (Sized sized : smallestFirst) {
      total += sized.bytes();
      if (total > MAX_BYTES) {
        Files.deleteIfExists(sized.file().toPath());
      }
    }
  }

  private List<File> files() {
    File[] files = this == NONE ? null : directory.toFile().listFiles();
    return files == null ? List.of() : List.of(files);
  }

  /** The name of the file does not reveal the group. */
  private Path file(Hash chat) {
    return directory.resolve(HexFormat.of().toHexDigits(key.hash(chat)));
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
