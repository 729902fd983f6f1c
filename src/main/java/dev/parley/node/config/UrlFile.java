package dev.parley.node.config;

import dev.parley.base.HostPort;
import dev.parley.base.failure.FailureText;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file in the data directory from which CLI commands learn the node's URL. Methods block on
/// disk I/O.
public final class UrlFile {

  private static final Logger LOG = LoggerFactory.getLogger(UrlFile.class);

  private static final String NAME = "url";
  private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

  private UrlFile() {}

  /// The URL at which this machine reaches a listener. A browser cannot open a wildcard address.
  public static String localUrl(String host, int port) {
    return "http://" + (isWildcard(host) ? "127.0.0.1" : HostPort.inUrl(host)) + ":" + port;
  }

  static boolean isWildcard(String host) {
    return WILDCARDS.contains(host);
  }

  /// Saves the URL. A failure is only logged, since a node with a full disk must still start.
  ///
  /// @param url empty if the process has none
  public static void write(Path data, String url) {
    if (!Files.isDirectory(data)) {
      return;
    }
    try {
      Files.writeString(data.resolve(NAME), url + "\n");
    } catch (IOException e) {
      LOG.warn(
          "cannot write {}, so parley doctor needs --node: {}",
          data.resolve(NAME),
          FailureText.of(e));
    }
  }

  /// Explains why [#read] has found nothing.
  public static String whyUnknown(Path data) {
    return Files.isDirectory(data) && Files.notExists(data.resolve(NAME))
        ? String.format(
            Locale.ROOT,
            "the node of %s has not saved its address. Probably it is not running, or is still"
                + " starting: see its log",
            data)
        : data
            + " does not say where the node serves HTTP: name that URL with --node, or start the node with --url";
  }

  /// The node's URL; empty if the file is missing, empty or damaged.
  public static Optional<URI> read(Path data) {
    try {
      return Optional.of(new URI(Files.readString(data.resolve(NAME)).strip()))
          .filter(url -> url.getHost() != null);
    } catch (IOException | URISyntaxException _) {
      return Optional.empty();
    }
  }
}
