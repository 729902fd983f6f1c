package dev.parley.node.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.config.NetworkOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The peers that operators have added or blocked. They are kept in a file, one per line.
///
/// @param bootstrap peers that are always dialled, each with its `/p2p/…`
/// @param blocked peers that this node never talks to
record OperatorPeers(List<Multiaddr> bootstrap, List<PeerId> blocked) {

  static final OperatorPeers NONE = new OperatorPeers(List.of(), List.of());

  static final int MAX_BLOCKED = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(OperatorPeers.class);

  private static final String BOOTSTRAP = "bootstrap ";
  private static final String BLOCKED = "blocked ";

  OperatorPeers {
    bootstrap = List.copyOf(bootstrap);
    blocked = List.copyOf(blocked);
  }

  OperatorPeers with(Multiaddr address) {
    return new OperatorPeers(plus(bootstrap, address), blocked);
  }

  OperatorPeers without(PeerId peer) {
    return new OperatorPeers(
        bootstrap.stream().filter(address -> !requireNonNull(address.peer()).equals(peer)).toList(),
        blocked);
  }

  OperatorPeers withBlocked(PeerId peer) {
    return new OperatorPeers(bootstrap, plus(blocked, peer));
  }

  OperatorPeers withoutBlocked(PeerId peer) {
    return new OperatorPeers(
        bootstrap, blocked.stream().filter(other -> !other.equals(peer)).toList());
  }

  private static <T> List<T> plus(List<T> items, T more) {
    return Stream.concat(items.stream(), Stream.of(more)).distinct().toList();
  }

  /// Reads the file, if there is one. Skips damaged lines.
  static OperatorPeers load(Path file) {
    if (!Files.exists(file)) {
      return NONE;
    }
    List<Multiaddr> bootstrap = new ArrayList<>();
    List<PeerId> blocked = new ArrayList<>();
    try (Stream<String> lines = Files.lines(file)) {
      lines
          .limit(NetworkOptions.MAX_ADDRESSES + MAX_BLOCKED)
          .forEach(line -> read(line, bootstrap, blocked));
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot read all of {}: {}", file, e.getMessage());
    }
    return new OperatorPeers(bootstrap, blocked);
  }

  private static void read(String line, List<Multiaddr> bootstrap, List<PeerId> blocked) {
    try {
      if (line.startsWith(BOOTSTRAP)) {
        Multiaddr address = Multiaddr.parse(line.substring(BOOTSTRAP.length()));
        if (address.peer() == null) {
          throw new MalformedException(address + " has no peer id");
        }
        bootstrap.add(NetworkOptions.bootstrapPeer(address));
      } else if (line.startsWith(BLOCKED)) {
        blocked.add(PeerId.parse(line.substring(BLOCKED.length())));
      }
    } catch (MalformedException e) {
      LOG.warn("a line of the operators' peers is damaged: {}", e.getMessage());
    }
  }

  /// Replaces the file atomically.
  void save(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    bootstrap.forEach(address -> text.append(BOOTSTRAP).append(address).append('\n'));
    blocked.forEach(peer -> text.append(BLOCKED).append(peer).append('\n'));
    SecretFile.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
  }
}
