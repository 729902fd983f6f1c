package dev.parley.node.replication.files;

import dev.parley.base.Backoff;
import dev.parley.base.async.AsyncLoop;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.RequestChannel;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Future;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches from one connected peer: asks what it has, and then for those pieces. Each peer has its
/// own queues, so one that is slow or has thousands of files delays no other.
final class PeerDownloader {

  private static final Logger LOG = LoggerFactory.getLogger(PeerDownloader.class);

  /// The limit on concurrent downloads from one peer. Files that readers wait for may double it.
  private static final int MAX_DOWNLOADS = 128;

  private static final int FIRST_WINDOW = 2;
  private static final int MAX_WINDOW = 16;

  /// The latency above which the request window shrinks, which limits head-of-line blocking for a
  /// reader's piece.
  private static final long SLOW_MILLIS = 1_000;

  private static final Backoff BACKOFF = new Backoff(1_000, 600_000);

  private final Host host;
  private final Loop loop;
  private final PeerId peer;
  private final Downloads shared;
  private final PendingFileQueries questions;
  private final PeerRules rules;
  private final long unlimitedBeforeMs;

  /// The active downloads, least recently served first.
  private final Map<FileRef, Download> downloads = new LinkedHashMap<>();

  private @Nullable RequestChannel channel;
  private Loop.@Nullable Timer alarm;
  private int window = FIRST_WINDOW;
  private int inFlight;
  private long pausedUntil;
  private int pauses;
  private boolean asking;
  private boolean awake;
  private boolean closed;

  /// @param unlimitedBeforeMs files with an earlier HLC timestamp do not count against the
  ///   bandwidth limit
  PeerDownloader(
      Host host,
      PeerId peer,
      Downloads shared,
      PendingFileQueries questions,
      PeerRules rules,
      long unlimitedBeforeMs) {
    this.host = host;
    this.loop = host.loop();
    this.peer = peer;
    this.shared = shared;
    this.questions = questions;
    this.rules = rules;
    this.unlimitedBeforeMs = unlimitedBeforeMs;
    pausedUntil = loop.now();
  }

  /// Returns the remaining backoff for this peer, after a failure or a corrupt piece.
  long pauseMillis() {
    return Math.max(pausedUntil - loop.now(), rules.penaltyMillis(peer));
  }

  /// Asks for a file, unless the peer is still sending it.
  void ask(LiveFile file) {
    if (!downloads.containsKey(file.ref())) {
      questions.add(file);
    }
    wake();
  }

  void askFirst(LiveFile file, int index) {
    Download download = downloads.get(file.ref());
    if (download == null || !download.needs(this, index)) {
      questions.addUrgent(file);
    }
    wake();
  }

  void askForAll() {
    questions.addAll();
    wake();
  }

  /// Schedules the sending of pending requests for the next event loop turn.
  void wake() {
    if (!awake) {
      awake = true;
      loop.execute(this::work);
    }
  }

  private void wakeIn(long millis) {
    if (alarm != null) {
      alarm.cancel();
    }
    alarm = loop.schedule(millis, this::wake);
  }

  private void work() {
    awake = false;
    if (closed || shared.isDiskLow()) {
      return;
    }
    if (pauseMillis() > 0) {
      wakeIn(pauseMillis());
      return;
    }
    downloads.values().stream().filter(one -> !one.needs(this)).toList().forEach(this::leave);
    if (!asking
        && (downloads.size() < MAX_DOWNLOADS ? !questions.isEmpty() : questions.hasUrgent())) {
      askWhatItHas();
    }
    requestWanted();
    boolean requested = true;
    while (requested && inFlight < (shared.hasRoom() ? window : 1)) {
      requested = requestNext();
    }
  }

  private void askWhatItHas() {
    asking = true;
    questions
        .next()
        .compose(files -> files.isEmpty() ? Future.succeededFuture() : askWhatItHas(files))
        .onFailure(this::failed)
        .onComplete(_ -> {
          asking = false;
          wake();
        });
  }

  private Future<Void> askWhatItHas(List<LiveFile> files) {
    return send(new TransferRequest.Have(files.stream().map(LiveFile::ref).toList()))
        .map(answer -> TransferCodec.decodeHeld(answer, files.size()))
        .compose(held -> offered(files, held));
  }

  /// Registers the pieces that the peer offers. A file whose local state is unreadable is skipped
  /// until it is due again.
  private Future<Void> offered(List<LiveFile> files, List<BitSet> held) {
    List<Integer> offers =
        IntStream.range(0, files.size()).filter(i -> held.get(i) != null).boxed().toList();
    return AsyncLoop.map(
            offers, i -> shared.offered(this, files.get(i), held.get(i)).otherwiseEmpty())
        .mapEmpty();
  }

  /// Adds a download for which this peer has offered pieces.
  void join(Download download) {
    Download replaced = downloads.put(download.file().ref(), download);
    if (replaced != null && replaced != download) {
      shared.withdraw(this, replaced);
    }
    if (closed || !download.needs(this)) {
      leave(download);
    } else if (downloads.size() > 2 * MAX_DOWNLOADS) {
      leave(downloads.values().iterator().next());
    }
  }

  private void leave(Download download) {
    downloads.remove(download.file().ref(), download);
    shared.withdraw(this, download);
  }

  /// Requests the pieces that readers await. They may exceed the request window by two.
  private void requestWanted() {
    for (TransferRequest.Get wanted : List.copyOf(shared.wanted())) {
      Download download = downloads.get(wanted.ref());
      if (download != null && inFlight < (shared.hasRoom() ? window : 1) + 2) {
        request(download, download.nextFor(this, wanted.index(), loop.now()));
      }
    }
  }

  /// Requests the next piece, round-robin over the files, so that a large file cannot starve a
  /// small one.
  private boolean requestNext() {
    for (Download download : downloads.values()) {
      if (request(download, download.next(this))) {
        downloads.remove(download.file().ref());
        downloads.put(download.file().ref(), download);
        return true;
      }
    }
    return false;
  }

  private boolean request(Download download, int index) {
    if (index == Download.NONE) {
      return false;
    }
    long debt = isLimited(download.file()) ? rules.debtMillis(peer) : 0;
    if (debt > 0) {
      wakeIn(debt);
      return false;
    }
    long sentAt = loop.now();
    inFlight++;
    shared.claim(this, download, index, sentAt);
    send(new TransferRequest.Get(download.file().ref(), index))
        .compose(bytes -> received(download, index, bytes, loop.now() - sentAt))
        .onFailure(cause -> refused(download, cause))
        .onComplete(_ -> {
          inFlight--;
          shared.release(this, download, index);
          wake();
        });
    return true;
  }

  private boolean isLimited(LiveFile file) {
    return Hlc.physicalMs(file.hlc()) >= unlimitedBeforeMs;
  }

  private Future<?> received(Download download, int index, byte[] bytes, long millis) {
    if (bytes.length == 0) {
      leave(download);
      return Future.succeededFuture();
    }
    window = millis < SLOW_MILLIS ? Math.min(MAX_WINDOW, window + 1) : Math.max(1, window / 2);
    return shared
        .store(download, index, bytes)
        .onSuccess(_ -> {
          pauses = 0;
          if (isLimited(download.file())) {
            long size = download.file().size();
            // The piece list creates the file on disk, so it carries the minimum charge for a
            // tiny file.
            long extra = index == FileRequest.LIST ? Pieces.charged(size) - size : 0;
            rules.charge(peer, bytes.length + (int) extra);
          }
        });
  }

  private void refused(Download download, Throwable cause) {
    Refusal refusal = Refusal.of(cause);
    if (refusal == Refusal.WRONG_PIECE) {
      rules.penalize(peer, download.file());
    }
    if (refusal == Refusal.WRONG_PIECE || cause instanceof Libp2pException) {
      failed(cause);
    } else if (refusal != Refusal.DISK_LOW) {
      // The peer is not at fault: this node or the file's author is. The file is retried when it is
      // due.
      LOG.debug("cannot store a piece of {}: {}", download.file().ref(), cause.toString());
      leave(download);
    }
  }

  /// Backs off from the peer, and then queries all files again.
  private void failed(Throwable cause) {
    if (pausedUntil <= loop.now()) {
      LOG.debug("cannot fetch files from {}: {}", peer, cause.toString());
      pausedUntil = loop.now() + BACKOFF.delay(pauses++);
      window = 1;
    }
    questions.addAll();
    stop();
  }

  /// Sends a request to the peer. The future never completes synchronously, so callers may be
  /// iterating.
  private Future<byte[]> send(TransferRequest request) {
    if (channel == null || channel.isClosed()) {
      Connection connection = closed ? null : host.connection(peer);
      channel =
          new RequestChannel(
              connection == null
                  ? Future.failedFuture(new Libp2pException(Reason.CLOSED, "the peer has left"))
                  : connection.open(List.of(TransferCodec.PROTOCOL)),
              loop,
              TransferCodec.MAX_ANSWER_BYTES);
    }
    return channel.ask(TransferCodec.encode(request));
  }

  private void stop() {
    List.copyOf(downloads.values()).forEach(this::leave);
    if (channel != null) {
      channel.abort(new Libp2pException(Reason.CLOSED, "the requests were cancelled"));
    }
  }

  void close() {
    closed = true;
    if (alarm != null) {
      alarm.cancel();
    }
    stop();
  }
}
