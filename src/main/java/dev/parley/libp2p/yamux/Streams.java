package dev.parley.libp2p.yamux;

import io.netty.util.collection.IntObjectHashMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The streams of a session by id, and outbound ones that wait to be announced.
final class Streams {

  /// The maximum number of unacknowledged outbound streams; more are announced as ACKs arrive.
  private static final int ACCEPT_BACKLOG = 256;

  private final YamuxOptions options;
  private final IntObjectHashMap<YamuxStream> byId = new IntObjectHashMap<>();
  private final ArrayDeque<YamuxStream> unannounced = new ArrayDeque<>();
  private final FrameScheduler sender;
  private int unacknowledged;

  Streams(YamuxOptions options, FrameScheduler sender) {
    this.options = options;
    this.sender = sender;
  }

  int size() {
    return byId.size();
  }

  boolean isFull() {
    return byId.size() >= options.maxStreams();
  }

  boolean has(int id) {
    return byId.containsKey(id);
  }

  @Nullable YamuxStream known(int id) {
    YamuxStream stream = byId.get(id);
    return stream != null && stream.outgoing().isStarted() ? stream : null;
  }

  /// Adds a stream and announces it. An outbound one waits while too many are unacknowledged.
  void add(YamuxStream stream) {
    byId.put(stream.id(), stream);
    if (stream.isOpened()) {
      unannounced.add(stream);
      announce();
    } else {
      sender.urgent(stream);
    }
  }

  void acknowledged(YamuxStream stream) {
    if (stream.isOpened() && !stream.isAcknowledged()) {
      stream.acknowledged();
      unacknowledged--;
      announce();
    }
  }

  void remove(YamuxStream stream) {
    byId.remove(stream.id());
    sender.remove(stream);
    if (stream.isOpened() && !unannounced.remove(stream)) {
      acknowledged(stream);
    }
  }

  /// A copy of all streams, sorted by id.
  List<YamuxStream> all() {
    List<YamuxStream> all = new ArrayList<>(byId.values());
    all.sort(Comparator.comparingInt(YamuxStream::id));
    return all;
  }

  /// The stream with the most unread bytes.
  @Nullable YamuxStream leastRead() {
    YamuxStream least = null;
    long most = 0;
    for (YamuxStream stream : all()) {
      if (stream.incoming().keptLength() > most) {
        most = stream.incoming().keptLength();
        least = stream;
      }
    }
    return least;
  }

  private void announce() {
    while (unacknowledged < ACCEPT_BACKLOG && !unannounced.isEmpty()) {
      unacknowledged++;
      sender.urgent(unannounced.poll());
    }
  }
}
