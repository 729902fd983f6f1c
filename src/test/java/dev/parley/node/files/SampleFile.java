package dev.parley.node.files;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Random pieces, with their list.
public record SampleFile(Address author, long size, List<Bytes> pieces, Bytes list) {

  public static final int THREE_PIECES = 2 * Pieces.PIECE_BYTES + 1_000;

  public static SampleFile of(Address author, long size, long seed) {
    Random random = new Random(seed);
    List<Bytes> pieces = new ArrayList<>();
    ByteBuffer list = ByteBuffer.allocate(Pieces.count(size) * Hash.LENGTH);
    for (int index = 0; index < Pieces.count(size); index++) {
      byte[] piece = new byte[Pieces.length(size, index)];
      random.nextBytes(piece);
      pieces.add(Bytes.of(piece));
      list.put(Blake3.hash(piece));
    }
    return new SampleFile(author, size, pieces, Bytes.of(list.array()));
  }

  /// All plain files below a directory, which may be missing.
  public static List<Path> allIn(FileDirectory directory) throws IOException {
    if (!Files.exists(directory.path())) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(directory.path())) {
      return all.filter(path -> path.getFileName().toString().contains("-0x")).toList();
    }
  }

  public Hash id() {
    return Hash.of(Blake3.hash(list.view()));
  }

  public FileRef ref() {
    return new FileRef(author, id());
  }

  public LiveFile live() {
    return new LiveFile(ref(), size, RecordFactory.node(1), 1);
  }

  public Bytes piece(int index) {
    return pieces.get(index);
  }

  /// Stores the list and these pieces, as if a peer had sent them.
  public void putInto(FileStore store, int... indexes) throws IOException {
    store.write(live(), FileRequest.LIST, list, null);
    for (int index : indexes) {
      store.write(live(), index, piece(index), null);
    }
  }

  /// Changes the first byte of a piece on the disk, or the last one of the list.
  public void damage(FileDirectory directory, int index) throws IOException {
    long head = 16 + 37L * pieces.size();
    long at = index == FileRequest.LIST ? head - 1 : head + (long) index * Pieces.PIECE_BYTES;
    byte sound = index == FileRequest.LIST ? list.at(list.length() - 1) : piece(index).at(0);
    try (FileChannel file = FileChannel.open(directory.file(ref()), StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(new byte[] {(byte) ~sound}), at);
    }
  }
}
