package dev.parley.node.http.operator;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The users whom an operator has blocked at this node. They are kept in a file, one address per
/// line. Thread-safe.
public final class BlockedUsers {

  static final int MAX_USERS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(BlockedUsers.class);

  private final @Nullable Path file;
  private volatile Set<Address> users;

  private BlockedUsers(@Nullable Path file, Set<Address> users) {
    this.file = file;
    this.users = users;
  }

  /// Reads the file, if there is one, and skips damaged lines. Blocks on disk I/O.
  ///
  /// @param file null to keep the users in memory only
  public static BlockedUsers load(@Nullable Path file) {
    Set<Address> users = new HashSet<>();
    if (file != null && Files.exists(file)) {
      try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
        lines.limit(MAX_USERS).forEach(line -> read(line, file, users));
      } catch (IOException | UncheckedIOException e) {
        LOG.warn("cannot read all of {}: {}", file, e.getMessage());
      }
    }
    return new BlockedUsers(file, users);
  }

  private static void read(String line, Path file, Set<Address> users) {
    try {
      users.add(Address.parse(line.strip()));
    } catch (MalformedException _) {
      LOG.warn("a line of {} is no address", file);
    }
  }

  public boolean contains(Address user) {
    return users.contains(user);
  }

  List<Address> list() {
    return users.stream().sorted().toList();
  }

  /// Blocks or unblocks a user. Blocks on disk I/O; if that fails, nothing changes.
  ///
  /// @return false if the list is full
  synchronized boolean set(Address user, boolean blocked) throws IOException {
    Set<Address> changed = new HashSet<>(users);
    if (!(blocked ? changed.add(user) : changed.remove(user))) {
      return true;
    }
    if (changed.size() > MAX_USERS) {
      return false;
    }
    if (file != null) {
      String text = changed.stream().sorted().map(one -> one + "\n").collect(Collectors.joining());
      SecretFile.replace(file, text.getBytes(StandardCharsets.US_ASCII));
    }
    users = changed;
    LOG.info("an operator has {} {}", blocked ? "blocked" : "unblocked", user);
    return true;
  }
}
