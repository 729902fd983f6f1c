package dev.parley.libp2p.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file in which a host remembers its peers over a restart: each line has the time and address
/// at which a peer was last seen. A question mark at the end marks an address that was never
/// dialled. These methods block on the disk.
public final class PeersFile {

  /// The maximum number of saved peers, enough to rejoin a network.
  static final int MAX_ENTRIES = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(PeersFile.class);

  private static final String UNPROVEN = " ?";

  /// The maximum file size. Each line has a time of up to 30 characters, a space, an address, a
  /// question mark and a line break.
  private static final int MAX_BYTES = MAX_ENTRIES * (2 * Multiaddr.MAX_LENGTH + 34);

  private final Path path;

  /// A saved peer.
  ///
  /// @param address its listen address, without `/p2p/…`
  /// @param lastSeenMillis in Unix milliseconds
  /// @param proven whether this host has dialled the address successfully; otherwise the peer only
  ///   reported it
  public record Entry(PeerId peer, Multiaddr address, long lastSeenMillis, boolean proven) {}

  public PeersFile(Path path) {
    this.path = path;
  }

  /// Reads the peers, the last seen first. Damaged lines are skipped.
  public List<Entry> load() {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (InputStream file = Files.newInputStream(path)) {
      byte[] content = file.readNBytes(MAX_BYTES);
      return parse(new String(content, StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.warn("remembered peers in {} cannot be read: {}", path, words(e));
      return List.of();
    }
  }

  static @Nullable String words(IOException failure) {
    return failure instanceof AccessDeniedException ? "permission denied" : failure.getMessage();
  }

  /// Replaces the file atomically.
  public void save(Collection<Entry> entries) {
    try {
      SecretFile.replace(path, format(entries).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("peers cannot be remembered in " + path, e);
    }
  }

  static String format(Collection<Entry> entries) {
    StringBuilder text = new StringBuilder();
    entries.stream()
        .sorted(lastSeenFirst())
        .limit(MAX_ENTRIES)
        .forEach(entry -> text.append(format(entry)).append('\n'));
    return text.toString();
  }

  private static String format(Entry entry) {
    return Instant.ofEpochMilli(entry.lastSeenMillis())
        + " "
        + entry.address().withPeer(entry.peer())
        + (entry.proven() ? "" : UNPROVEN);
  }

  private List<Entry> parse(String text) {
    List<Entry> entries = new ArrayList<>();
    int unreadable = parse(text, entries);
    if (unreadable > 0) {
      LOG.warn("{} is damaged: {} lines are not peers, {} are", path, unreadable, entries.size());
    }
    return entries;
  }

  /// Adds the valid lines to the entries; returns the number of invalid ones.
  static int parse(String text, List<Entry> entries) {
    int unreadable = 0;
    for (String line : text.split("\n")) {
      Entry entry =
          line.isBlank() || entries.size() == MAX_ENTRIES ? null : parseLine(line.strip());
      if (entry != null) {
        entries.add(entry);
      } else if (!line.isBlank()) {
        unreadable++;
      }
    }
    entries.sort(lastSeenFirst());
    return unreadable;
  }

  private static @Nullable Entry parseLine(String line) {
    int blank = line.indexOf(' ');
    if (blank < 0) {
      return null;
    }
    try {
      long lastSeen = Instant.parse(line.substring(0, blank)).toEpochMilli();
      boolean proven = !line.endsWith(UNPROVEN);
      int end = line.length() - (proven ? 0 : UNPROVEN.length());
      Multiaddr address = Multiaddr.parse(line.substring(Math.min(blank + 1, end), end));
      boolean usable = address.peer() != null && Reach.of(address) != Reach.NOWHERE;
      return usable
          ? new Entry(requireNonNull(address.peer()), address.withoutPeer(), lastSeen, proven)
          : null;
    } catch (DateTimeParseException | ArithmeticException | MalformedException _) {
      return null;
    }
  }

  private static Comparator<Entry> lastSeenFirst() {
    return Comparator.comparingLong(Entry::lastSeenMillis).reversed();
  }
}
