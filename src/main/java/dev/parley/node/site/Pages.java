package dev.parley.node.site;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// All pages and files for browsers, by path. They are loaded on a worker thread when they are
/// first requested.
public final class Pages {

  private static final String SCRIPT_PATH = "/api/scalar.js";

  /// The CSP of the API reference, which has inline styles and calls only this node. The sandbox
  /// keeps its third-party script out of the browser storage of the node's other pages.
  private static final String REFERENCE_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
          + " img-src 'self' data:; font-src 'self' data:; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'self';"
          + " sandbox allow-scripts allow-forms allow-popups allow-popups-to-escape-sandbox"
          + " allow-downloads";

  private static @Nullable Map<String, Page> files;

  private final String pageCode;
  private final boolean isSelfHosted;
  private final AtomicReference<Future<Map<String, Page>>> client = new AtomicReference<>();
  private final AtomicReference<Future<Map<String, Page>>> articles = new AtomicReference<>();
  private final AtomicReference<Future<Page>> script = new AtomicReference<>();
  private final AtomicReference<Future<Map<String, Page>>> hosted = new AtomicReference<>();

  private Pages(String pageCode, boolean isSelfHosted) {
    this.pageCode = pageCode;
    this.isSelfHosted = isSelfHosted;
  }

  /// @param pageCode the secret by which the node recognizes its own sandboxed pages
  public static Pages ofNode(String pageCode) {
    return new Pages(pageCode, false);
  }

  /// Returns pages whose web client knows that the user's own machine serves it, and not its node.
  public static Pages selfHosted(String pageCode) {
    return new Pages(pageCode, true);
  }

  private Map<String, Page> readClient() {
    Map<String, Page> pages = new HashMap<>(files());
    String reference = Resources.text("/web/api.html").replace("PAGE-CODE", pageCode);
    pages.put("/api", Page.html(REFERENCE_POLICY, reference));
    if (isSelfHosted) {
      pages.computeIfPresent("/", (_, page) -> page.replacing("<html ", "<html data-self-hosted "));
    }
    return Map.copyOf(pages);
  }

  /// The files that all nodes of a process share.
  private static synchronized Map<String, Page> files() {
    if (files == null) {
      files = readFiles();
    }
    return files;
  }

  private static Map<String, Page> readFiles() {
    Map<String, Page> pages = new HashMap<>(ClientFiles.load());
    pages.put("/api/try.js", Page.file(Page.SCRIPT, Resources.bytes("/web/try.js")));
    pages.put("/docs.js", Page.file(Page.SCRIPT, Resources.bytes("/web/docs.js")));
    pages.put("/openapi.json", Page.file("application/json", Resources.bytes("/openapi.json")));
    pages.put(
        "/style.css", Page.file("text/css; charset=utf-8", Resources.bytes("/web/style.css")));
    pages.put(ClientFiles.ICON, Page.file("image/svg+xml", Resources.bytes("/web/favicon.svg")));
    return pages;
  }

  /// The page at a decoded path.
  public Future<@Nullable Page> find(String path, Vertx vertx) {
    return once(client, vertx, this::readClient)
        .compose(pages ->
            pages.containsKey(path)
                ? Future.succeededFuture(pages.get(path))
                : findDocumentation(path, vertx));
  }

  private Future<@Nullable Page> findDocumentation(String path, Vertx vertx) {
    return path.equals(SCRIPT_PATH)
        ? once(script, vertx, Pages::readScript)
        : once(articles, vertx, this::renderArticles).map(all -> all.get(articlePath(path)));
  }

  /// Like [#find], but has only the files of a web client that gets its account from the
  /// application. The documentation does not belong on the application's domain.
  public Future<@Nullable Page> findHosted(String path, Vertx vertx) {
    return once(hosted, vertx, () -> ClientFiles.hosted(files())).map(pages -> pages.get(path));
  }

  /// Maps a URL path to its article. Without the web client, the home page is the documentation.
  private static String articlePath(String path) {
    return path.equals("/") ? "/docs" : path;
  }

  /// Computes a value lazily on a worker thread. All event loops share it, and each gets the result
  /// on its own thread.
  private static <T> Future<T> once(
      AtomicReference<Future<T>> made, Vertx vertx, Callable<T> maker) {
    Future<T> known = made.get();
    if (known == null) {
      known = vertx.executeBlocking(maker);
      made.set(known);
    }
    Context context = vertx.getOrCreateContext();
    Promise<T> here = Promise.promise();
    known.onComplete(done -> context.runOnContext(_ -> here.handle(done)));
    return here.future();
  }

  private static Page readScript() {
    return Page.file(Page.SCRIPT, Resources.bytes("/web/scalar.js"));
  }

  private Map<String, Page> renderArticles() {
    Map<String, Page> rendered = new HashMap<>();
    List<Article> all = Documentation.load(DocsLocation.NODE);
    PageLayout layout = new PageLayout(all, DocsLocation.NODE, pageCode);
    for (int i = 0; i < all.size(); i++) {
      rendered.put(
          // The link from the index is "./docs/…".
          DocsLocation.NODE.page(Documentation.INDEX, all.get(i).name()).substring(1),
          Page.html(PageLayout.POLICY, layout.page(i)));
    }
    rendered.put(
        "/" + SearchIndex.FILE, Page.file(Page.SCRIPT, SearchIndex.of(all, DocsLocation.NODE)));
    Documentation.downloads(all)
        .forEach((path, bytes) -> {
          String type = path.endsWith(".jsonl") ? "application/x-ndjson" : "application/json";
          rendered.put("/docs/" + path, Page.file(type, bytes));
        });
    return Map.copyOf(rendered);
  }
}
