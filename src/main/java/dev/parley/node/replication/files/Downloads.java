package dev.parley.node.replication.files;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Refusal;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The downloads that all peers share, with the memory and the disk that they use.
final class Downloads {

  private static final Logger LOG = LoggerFactory.getLogger(Downloads.class);

  /// Pieces in transit, 16 MiB. Beyond it each peer may have one, so none can block the others.
  private static final int MAX_IN_FLIGHT = 64;

  /// The maximum number of prioritized pieces. The oldest loses its priority until its reader asks
  /// again.
  private static final int MAX_WANTED = 64;

  private final LocalFiles files;
  private final FileInventory inventory;
  private final Map<FileRef, Download> running = new HashMap<>();
  private final Set<TransferRequest.Get> wanted =
      Collections.newSetFromMap(new BoundedMap<>(MAX_WANTED));
  private int inFlight;
  private long fetchedBytes;
  private boolean diskLow;

  Downloads(LocalFiles files, FileInventory inventory) {
    this.files = files;
    this.inventory = inventory;
  }

  long fetchedBytes() {
    return fetchedBytes;
  }

  boolean hasRoom() {
    return inFlight < MAX_IN_FLIGHT;
  }

  boolean isDiskLow() {
    return diskLow;
  }

  void setDiskLow(boolean low) {
    if (low && !diskLow) {
      LOG.warn("the disk is nearly full: files are not fetched from peers until there is room");
    } else if (diskLow && !low) {
      LOG.info("the disk has room again: files are fetched from peers");
    }
    diskLow = low;
  }

  /// Returns the pieces that readers are waiting for, oldest first.
  Set<TransferRequest.Get> wanted() {
    return wanted;
  }

  /// Handles a peer's offer of pieces: loads the file's local state, and adds the peer to its
  /// download.
  Future<Void> offered(PeerDownloader source, LiveFile file, BitSet pieces) {
    return files
        .state(file)
        .onSuccess(state -> {
          Download download = running.get(file.ref());
          // A record that arrives late may give the file another size.
          if (download == null || download.file().size() != file.size()) {
            download = new Download(file, state);
            running.put(file.ref(), download);
          }
          download.update(state);
          download.offer(source, pieces);
          source.join(download);
        })
        .mapEmpty();
  }

  void withdraw(PeerDownloader source, Download download) {
    download.withdraw(source);
    removeIfOver(download);
  }

  void claim(PeerDownloader source, Download download, int index, long now) {
    inFlight++;
    download.claim(source, index, now);
  }

  /// Verifies and stores a piece or piece list from a peer.
  Future<?> store(Download download, int index, byte[] bytes) {
    FileRef ref = download.file().ref();
    return files
        .write(download.file(), index, Bytes.of(bytes))
        .onSuccess(_ -> {
          fetchedBytes += bytes.length;
          download.stored(index);
          wanted.remove(new TransferRequest.Get(ref, index));
          inventory.progress(ref);
        })
        .onFailure(cause -> setDiskLow(diskLow || Refusal.of(cause) == Refusal.DISK_LOW));
  }

  /// Ends a claim. If the piece is still missing, another peer may send it now.
  void release(PeerDownloader source, Download download, int index) {
    inFlight--;
    download.release(source, index);
    removeIfOver(download);
    download.sources().forEach(PeerDownloader::wake);
  }

  private void removeIfOver(Download download) {
    if (download.isOver()) {
      running.remove(download.file().ref(), download);
    }
  }
}
