package dev.parley.node.replication.files;

import dev.parley.base.Sizes;
import dev.parley.base.async.Alarm;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.replication.verification.PeerByteLimit;
import dev.parley.protocol.records.FileRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Fetches the bytes of the node's live files in the background, and serves them to its peers. It
/// stores nothing of its own: a restart finds again what is missing. Confined to the libp2p event
/// loop.
public final class FileTransfer implements PeerListener {

  /// How many incomplete files have a schedule in memory, of about 400 bytes each.
  private static final int MAX_TRACKED = 10_000;

  private static final long TICK_MILLIS = 100;
  private static final long DISK_CHECK_MILLIS = 5_000;

  private final Host host;
  private final Loop loop;
  private final LocalFiles files;
  private final BooleanSupplier isCatchingUp;
  private final FileServer server;
  private final MissingFiles missing;
  private final FileInventory inventory;
  private final Downloads downloads;
  private final PeerRules rules;
  private final Map<PeerId, PeerDownloader> sources = new LinkedHashMap<>();
  private final Alarm ticks;

  /// The timer for disk-space checks, while started.
  private Loop.@Nullable Timer diskChecks;

  private boolean checking;
  private boolean asksAll;

  /// Starts answering peers; must be called before the host listens.
  ///
  /// @param limit for the bytes of files alone, so that they never delay a peer's records
  /// @param isCatchingUp whether no peer was found to have the same records yet
  public FileTransfer(
      Host host, LocalFiles files, PeerByteLimit limit, BooleanSupplier isCatchingUp) {
    this(host, files, limit, isCatchingUp, MAX_TRACKED);
  }

  FileTransfer(
      Host host, LocalFiles files, PeerByteLimit limit, BooleanSupplier isCatchingUp, int tracked) {
    this.host = host;
    this.loop = host.loop();
    this.files = files;
    this.isCatchingUp = isCatchingUp;
    server = new FileServer(host, files);
    ticks = loop.alarm(this::tick);
    missing = new MissingFiles(loop, tracked);
    inventory =
        new FileInventory(
            loop,
            files,
            missing,
            this::wake,
            () -> sources.values().forEach(PeerDownloader::askForAll));
    downloads = new Downloads(files, inventory);
    rules = new PeerRules(loop, limit);
    host.addListener(this);
  }

  /// Queries all peers for missing pieces, since behind a load balancer any of them may receive
  /// part of an upload.
  public void askAllPeers() {
    asksAll = true;
  }

  /// Begins to look for missing files.
  public void start() {
    diskChecks = loop.every(DISK_CHECK_MILLIS, this::checkDisk);
    wake();
  }

  private void wake() {
    if (diskChecks != null) {
      ticks.within(TICK_MILLIS);
    }
  }

  /// Rechecks files whose records have changed. An empty list triggers a full scan.
  public void changed(List<FileRef> refs) {
    inventory.changed(refs);
  }

  /// Fetches a piece or a list before all others, from the peer that offers it first.
  public void want(LiveFile file, int index) {
    downloads.wanted().add(new TransferRequest.Get(file.ref(), index));
    missing.progress(file.ref());
    inventory.changed(List.of(file.ref()));
    sources.values().forEach(source -> source.askFirst(file, index));
  }

  private void tick() {
    try {
      inventory.tick();
      askForNextDue();
    } finally {
      long dueAt = Math.min(inventory.nextScanAt(), missing.nextDueAt());
      ticks.within(Math.max(TICK_MILLIS, dueAt - loop.now()));
    }
  }

  private void askForNextDue() {
    MissingFiles.Due due = checking || diskChecks == null ? null : missing.nextDue();
    if (due == null) {
      return;
    }
    checking = true;
    inventory
        .check(due.ref())
        .onComplete(checked -> {
          checking = false;
          if (checked.result() != null) {
            askFor(checked.result(), due.isActive() && !asksAll);
          }
          loop.execute(this::askForNextDue);
        });
  }

  /// Queries only the file's origin while the download progresses, and all peers when it stalls.
  private void askFor(LiveFile file, boolean isActive) {
    PeerId originId = PeerId.of(file.origin().view());
    PeerDownloader origin = sources.get(originId);
    if (isActive && origin != null && origin.pauseMillis() == 0) {
      origin.ask(file);
    } else if (!isActive || !originId.equals(host.peerId())) {
      sources.values().forEach(source -> source.ask(file));
    }
  }

  private void checkDisk() {
    if (inventory.missingFiles() > 0) {
      files.isDiskLow().onSuccess(this::diskChecked);
    }
  }

  private void diskChecked(boolean low) {
    boolean resumes = downloads.isDiskLow() && !low;
    downloads.setDiskLow(low);
    if (resumes) {
      sources.values().forEach(PeerDownloader::wake);
    }
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    PeerId peer = connection.remotePeer();
    if (!info.speaks(TransferCodec.PROTOCOL) || sources.containsKey(peer)) {
      return;
    }
    // While catching up, exempt the existing files of outbound peers from the bandwidth limit.
    boolean chosen = connection.isInitiator() && isCatchingUp.getAsBoolean();
    PendingFileQueries questions = new PendingFileQueries(inventory);
    PeerDownloader source =
        new PeerDownloader(host, peer, downloads, questions, rules, chosen ? loop.wallClock() : 0);
    sources.put(peer, source);
    source.wake();
  }

  @Override
  public void disconnected(PeerId peer) {
    PeerDownloader source = sources.remove(peer);
    if (source != null) {
      source.close();
    }
  }

  public NetworkState.Files state() {
    return new NetworkState.Files(
        inventory.missingFiles(),
        inventory.missingBytes(),
        downloads.fetchedBytes(),
        server.servedBytes(),
        rules.wrongPieces());
  }

  /// Warns if low disk space blocks downloads. A file that no peer has causes no warning.
  public List<Warning> warnings() {
    if (!downloads.isDiskLow() || inventory.missingFiles() == 0) {
      return List.of();
    }
    String detail =
        "the disk is nearly full, so this node fetches no files from its peers; it lacks "
            + Sizes.text(inventory.missingBytes());
    return List.of(new Warning(Warning.Code.FILES_PAUSED, detail));
  }

  /// Stops answering and fetching.
  public void close() {
    ticks.close();
    if (diskChecks != null) {
      diskChecks.cancel();
      diskChecks = null;
    }
    host.removeListener(this);
    server.close();
    inventory.close();
    sources.values().forEach(PeerDownloader::close);
    sources.clear();
  }
}
