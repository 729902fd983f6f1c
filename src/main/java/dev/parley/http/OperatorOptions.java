package dev.parley.http;

import dev.parley.protocol.Address;
import java.nio.file.Path;
import java.util.List;

/**
 * Who may operate a node over HTTP.
 *
 * @param named the operators of the settings; if there are none, the first user who enters the
 *     one-time code becomes the operator
 * @param file where that user is kept; null if nobody can enter a code
 * @param machine the address of who can read the node's key file; null for none
 * @param log changes the log level; null if operators cannot
 */
public record OperatorOptions(List<Address> named, Path file, Address machine, LogControl log) {

  /** Nobody. */
  public static final OperatorOptions NONE = new OperatorOptions(List.of(), null, null, null);

  public OperatorOptions {
    named = List.copyOf(named);
  }
}
