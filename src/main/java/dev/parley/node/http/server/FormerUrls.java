package dev.parley.node.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The public HTTPS URLs that a node had before its current one. A browser keeps an account for one
/// origin, so people need the old URL until they have moved. Thread-safe.
///
/// The file `public-urls` has a line for each URL that has worked, the newest first. The current
/// URL gets its line only when it works too, so a mistyped one displaces none.
public final class FormerUrls {

  private static final Logger LOG = LoggerFactory.getLogger(FormerUrls.class);

  public static final int MAX_URLS = 3;

  private static final String FILE = "public-urls";
  private static final int MAX_FILE_BYTES = 16_384;

  private final @Nullable Path file;
  private final @Nullable URI primary;
  private final Promise<Void> confirmed = Promise.promise();
  private volatile List<URI> worked;

  private FormerUrls(@Nullable Path file, @Nullable URI primary, List<URI> worked) {
    this.file = file;
    this.primary = primary;
    this.worked = worked;
  }

  /// Returns an empty URL history, for a node without a public HTTPS URL.
  public static FormerUrls none() {
    return new FormerUrls(null, null, List.of());
  }

  /// Loads the node's URL history. Blocks on disk I/O.
  ///
  /// @param url the node's current URL
  public static FormerUrls read(Path data, @Nullable URI url) {
    URI primary = url == null ? null : publicUrl(url.toString());
    if (primary == null || !Files.isDirectory(data)) {
      return none();
    }
    Path file = data.resolve(FILE);
    return new FormerUrls(file, primary, urlsIn(file));
  }

  private static List<URI> urlsIn(Path file) {
    try {
      return new String(SecretFile.read(file, MAX_FILE_BYTES), UTF_8)
          .lines()
          .map(line -> publicUrl(line.strip()))
          .filter(Objects::nonNull)
          .distinct()
          .toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException | MalformedException e) {
      LOG.warn("ignoring {}: {}", file, e.toString());
      return List.of();
    }
  }

  /// The URL as browsers write it, without a final slash; null unless it is public and HTTPS.
  private static @Nullable URI publicUrl(String text) {
    String origin = Cors.originOf(text);
    if (origin == null || !origin.startsWith("https:")) {
      return null;
    }
    URI url = URI.create(origin + URI.create(text).getRawPath().replaceFirst("/+$", ""));
    return LocalMachine.isHost(url.getHost()) ? null : url;
  }

  /// Returns the former URLs, newest first.
  public List<URI> all() {
    return worked.stream().filter(url -> !url.equals(primary)).limit(MAX_URLS).toList();
  }

  /// Returns the former URLs from which users should migrate; empty until the current one works.
  public List<URI> toLeave() {
    return confirmed.future().isComplete() ? all() : List.of();
  }

  /// Succeeds when the current URL may take the place of the former ones.
  public Future<Void> replaced() {
    return all().isEmpty() ? Future.succeededFuture() : confirmed.future();
  }

  public boolean hasOrigin(String origin) {
    return all().stream().anyMatch(url -> origin.equals(Cors.originOf(url.toString())));
  }

  /// Notes that the current URL works. Blocks on disk I/O.
  public synchronized void confirmCurrent() {
    if (primary != null && confirmed.tryComplete()) {
      save(Stream.concat(Stream.of(primary), all().stream()).toList());
    }
  }

  /// Removes former URLs. Blocks on disk I/O.
  public synchronized void forget(List<URI> urls) {
    save(worked.stream().filter(url -> !urls.contains(url)).toList());
  }

  /// Saves the URLs. A failure is only logged, since a node with a full disk must still start.
  private void save(List<URI> urls) {
    if (urls.equals(worked)) {
      return;
    }
    worked = urls;
    try {
      String text = urls.stream().map(url -> url + "\n").collect(Collectors.joining());
      SecretFile.replace(requireNonNull(file), text.getBytes(UTF_8));
    } catch (IOException e) {
      LOG.warn("cannot write {}: {}", file, e.toString());
    }
  }
}
