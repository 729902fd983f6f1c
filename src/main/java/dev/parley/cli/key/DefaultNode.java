package dev.parley.cli.key;

import dev.parley.cli.shell.Command;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

/// The node that a command uses if no option names one.
public final class DefaultNode {

  public static final URI LOCAL = URI.create("http://127.0.0.1:3000");

  private static final String VARIABLE = "PARLEY_NODE";

  private DefaultNode() {}

  /// Returns the node set in the environment, or else the command's own default, or else [#LOCAL].
  ///
  /// @param fallback is called only if needed, since it may have to read the key file
  public static URI of(Command command, Supplier<Optional<URI>> fallback) {
    return inEnvironment(command).or(fallback).orElse(LOCAL);
  }

  /// Returns the node set in the environment, which overrides the one in the key file.
  public static Optional<URI> inEnvironment(Command command) {
    Optional<String> named = command.terminal().environment(VARIABLE).filter(url -> !url.isEmpty());
    try {
      return named.map(URI::create);
    } catch (IllegalArgumentException e) {
      throw command.wrongUsage(VARIABLE + " is not a URL: " + e.getMessage(), e);
    }
  }
}
