package dev.parley.sim;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.files.SampleFile;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.Signed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/// Users who upload files. Some give up, some withdraw their file, and all go on at another node if
/// theirs fails. Each piece that a node has acknowledged must reach all nodes.
final class SimUploads {

  private static final int MOST_PAUSE_MILLIS = 12_000;
  private static final int MOST_STEP_MILLIS = 2_000;
  private static final int MOST_LAST_BYTES = 3_000;

  /// The list has the index [FileRequest#LIST].
  private record Acknowledged(SampleFile file, int index) {}

  private final World world;
  private final SimUsers users;
  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private boolean stopped;

  SimUploads(World world, SimUsers users) {
    this.world = world;
    this.users = users;
  }

  void start() {
    later(MOST_PAUSE_MILLIS, this::begin);
  }

  void stop() {
    stopped = true;
  }

  private void later(int mostMillis, Runnable step) {
    world.loop.schedule(
        world.random.nextInt(mostMillis),
        () -> {
          if (!stopped) {
            step.run();
          }
        });
  }

  private void begin() {
    start();
    SimUser author = users.anybody();
    int fullPieces = world.random.nextInt(8) == 0 ? 1 : 0;
    long size = fullPieces * Pieces.PIECE_BYTES + 1 + world.random.nextInt(MOST_LAST_BYTES);
    SampleFile file = SampleFile.of(author.address(), size, world.random.nextLong());
    BiFunction<Long, Signed, FileRecord> content = users.fileTo(file.id());
    SimMachine machine = world.oneOf(world.honest());
    announce(machine, author, content, size);
    later(MOST_STEP_MILLIS, () -> send(machine, file, FileRequest.LIST));
    if (world.random.nextInt(6) == 0) {
      later(MOST_PAUSE_MILLIS, () -> announce(world.oneOf(world.honest()), author, content, 0));
    }
  }

  private void announce(
      SimMachine machine, SimUser author, BiFunction<Long, Signed, FileRecord> content, long size) {
    FileRecord record =
        author.sign(machine.name(), world.wallClock(), signed -> content.apply(size, signed));
    world.chronicle.event(
        String.format(Locale.ROOT, "file %s of %d bytes at %s", record.fileId(), size, machine));
    machine.request(world.authorship.note(record));
  }

  private void send(SimMachine machine, SampleFile file, int index) {
    if (index == file.pieces().size() || world.random.nextInt(10) == 0) {
      return;
    }
    LiveFile live = machine.isUp() ? live(machine, file) : null;
    if (live == null) {
      later(MOST_STEP_MILLIS, () -> send(world.oneOf(world.honest()), file, FileRequest.LIST));
      return;
    }
    try {
      machine.files().store().write(live, index, bytes(file, index), null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    acknowledged.add(new Acknowledged(file, index));
    later(MOST_STEP_MILLIS, () -> send(machine, file, index + 1));
  }

  private static Bytes bytes(SampleFile file, int index) {
    return index == FileRequest.LIST ? file.list() : file.piece(index);
  }

  private static LiveFile live(SimMachine machine, SampleFile file) {
    Query.FileOf query = new Query.FileOf(file.ref(), null);
    return machine.store().answer(query).file();
  }

  /// The first acknowledged piece of a live file that an honest node lacks; null if none.
  String firstMissing() {
    for (Acknowledged piece : acknowledged) {
      for (SimMachine machine : world.honest()) {
        LiveFile live = live(machine, piece.file());
        if (live != null && !has(machine, live, piece.index())) {
          return String.format(
              Locale.ROOT, "%s lacks piece %d of %s", machine, piece.index(), live.ref());
        }
      }
    }
    return null;
  }

  private static boolean has(SimMachine machine, LiveFile file, int index) {
    try {
      FileState state = machine.files().store().state(file);
      return index == FileRequest.LIST ? state.hasList() : !state.missing().get(index);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
