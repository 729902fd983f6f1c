package dev.parley.node.http.operator;

import dev.parley.protocol.Address;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Who may operate a node over HTTP.
///
/// @param named the operators named in the settings; if there are none, the first user who enters
///   the one-time code becomes the operator
/// @param file where that user is saved; null if nobody can enter a code
/// @param machine the operator address of the commands on the node's own machine
/// @param log changes the log level; null if operators cannot
/// @param blockedFile where the blocked users are saved; null to keep them in memory only
public record OperatorOptions(
    List<Address> named,
    @Nullable Path file,
    @Nullable Address machine,
    @Nullable LogControl log,
    @Nullable Path blockedFile) {

  public static final OperatorOptions NONE = new OperatorOptions(List.of(), null, null, null);

  public OperatorOptions {
    named = List.copyOf(named);
  }

  public OperatorOptions(
      List<Address> named,
      @Nullable Path file,
      @Nullable Address machine,
      @Nullable LogControl log) {
    this(named, file, machine, log, null);
  }

  public OperatorOptions withBlockedFile(Path blockedFile) {
    return new OperatorOptions(named, file, machine, log, blockedFile);
  }
}
