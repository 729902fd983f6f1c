package dev.parley.node.site;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.web3j.crypto.Hash;

/// The web client: a page and its files, as the build has put them into the jar. A jar that was
/// built without the client has none.
public final class ClientFiles {

  /// The directory of the client's files, whose names contain content hashes.
  public static final String DIRECTORY = "/client/";

  static final String ICON = "/favicon.svg";

  private static final String RESOURCES = "/web" + DIRECTORY;

  /// A strict Content Security Policy, because the web client holds keys: only its own scripts run,
  /// and nothing can turn text into HTML. The only Trusted Types policy lets the web client set the
  /// URL of its service worker. The web client may connect to any HTTPS address, so that it can go
  /// on at another node: a list of the nodes would show them to strangers, and go stale in caches.
  static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; "
          + Page.ANY_NODE
          + ";"
          + " img-src 'self' data: blob:; media-src 'self' blob:; manifest-src 'self';"
          + " worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types parley-worker";

  /// An application may show its hosted web client in a frame, and in its own font.
  private static final String HOSTED_POLICY =
      POLICY.replace("frame-ancestors 'none'", "frame-ancestors 'self'; font-src 'self'");

  /// The tags for link previews, which describe an invite link.
  private static final Pattern PREVIEW_TAGS = Pattern.compile("(?m)^ *<meta property=\"og:.*\n");

  /// The web client may ask for what voice messages and calls need, but not for the location.
  static final String PERMISSIONS =
      "microphone=(self), camera=(self), display-capture=(self), screen-wake-lock=(self), geolocation=()";

  private static final Map<String, String> TYPES =
      Map.of(
          "js", Page.SCRIPT,
          "css", "text/css; charset=utf-8",
          "json", "application/json",
          "svg", "image/svg+xml",
          "png", "image/png",
          "webmanifest", "application/manifest+json");

  private static final Pattern HASHED = Pattern.compile(".*-[0-9A-Z]{8}\\.\\w+");

  /// The path of the service worker. Browsers request it with the Service-Worker header.
  public static final String WORKER = "/worker.js";

  /// A service worker that unregisters itself, for jars without the client.
  private static final String NO_WORKER =
      "addEventListener('install', () => skipWaiting());"
          + "addEventListener('activate', event => event.waitUntil(registration.unregister()));";

  private ClientFiles() {}

  /// The page at `/` and the files below [#DIRECTORY], by path; empty without them.
  static Map<String, Page> load() {
    Map<String, Page> files = new HashMap<>();
    Map<String, String> tags = tags();
    files.put(WORKER, Page.worker(Page.Content.of(NO_WORKER)));
    tags.forEach((name, tag) -> files.put(pathOf(name), page(name, tag)));
    if (!tags.isEmpty()) {
      files.put("/", Page.html(POLICY, Resources.text(RESOURCES + "index.html")));
    }
    return files;
  }

  private static Page page(String name, String tag) {
    Page.Content content =
        new Page.Content(
            Resources.bytes(RESOURCES + name),
            Resources.find(RESOURCES + name + ".gz").orElse(null),
            tag);
    if (pathOf(name).equals(WORKER)) {
      return Page.worker(content);
    }
    String type = requireNonNull(TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
    return HASHED.matcher(name).matches()
        ? Page.immutable(type, content)
        : Page.file(type, content);
  }

  private static String pathOf(String name) {
    return WORKER.equals("/" + name) ? WORKER : DIRECTORY + name;
  }

  /// Returns the files of a hosted web client; empty without the client. The service worker is
  /// changed too, so that it replaces that of a plain web client at the same URL, and drops the
  /// cached page. It then has no valid hash of the page, and so never caches it.
  static Map<String, Page> hosted(Map<String, Page> plain) {
    if (!plain.containsKey("/")) {
      return Map.of();
    }
    String html = Resources.text(RESOURCES + "index.html");
    String hash =
        Base64.getEncoder().encodeToString(Hash.sha256(html.getBytes(StandardCharsets.UTF_8)));
    String marked =
        PREVIEW_TAGS.matcher(html).replaceAll("").replace("<html ", "<html data-hosted ");
    Map<String, Page> files = new HashMap<>(plain);
    files.keySet().removeIf(path -> !path.startsWith(DIRECTORY) && !path.equals(ICON));
    files.put("/", Page.html(HOSTED_POLICY, marked));
    files.put(WORKER, requireNonNull(plain.get(WORKER)).replacing(hash, "hosted"));
    return Map.copyOf(files);
  }

  /// Whether a Content Security Policy is that of the web client's page.
  static boolean isPolicy(String policy) {
    return policy.equals(POLICY) || policy.equals(HOSTED_POLICY);
  }

  /// The URL paths of the web client's files; empty if the jar has no client.
  public static List<String> paths() {
    Set<String> names = tags().keySet();
    return names.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of("/"), names.stream().map(ClientFiles::pathOf)).toList();
  }

  /// Reads the build's index, which has a line with the name and the hash of each file.
  private static Map<String, String> tags() {
    Map<String, String> tags = new LinkedHashMap<>();
    byte[] index = Resources.find(RESOURCES + "files.txt").orElse(new byte[0]);
    new String(index, StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split(" "))
        .forEach(fields -> tags.put(fields[0], fields[1]));
    return tags;
  }
}
