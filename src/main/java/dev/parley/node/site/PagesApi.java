package dev.parley.node.site;

import static java.util.Objects.requireNonNull;

import dev.parley.node.http.authentication.Guard;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.HttpCall;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.net.URI;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Serves the pages for browsers.
///
/// @param isLocal whether browsers of this machine reach the node without a proxy
/// @param url where others reach the node
public record PagesApi(Vertx vertx, Pages pages, boolean isLocal, @Nullable URI url) {

  private static final String LOCALHOST = "localhost";

  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    for (Endpoint endpoint : Endpoint.values()) {
      if (endpoint.access() == Endpoint.Access.PAGE) {
        actions.put(endpoint, this::send);
      }
    }
    actions.put(Endpoint.DOCS, this::redirectFinalSlash);
    if (isLocal) {
      actions.put(Endpoint.HOME, this::redirectLocalhost);
    }
  }

  /// Redirects `/docs/` to `/docs`, where the relative links of the page work. The location is
  /// relative, so it stays below any prefix.
  private void redirectFinalSlash(HttpCall call) {
    if (!call.request().path().endsWith("/")) {
      send(call);
      return;
    }
    call.response().putHeader(HttpHeaders.LOCATION, "../docs");
    call.end(307, null);
  }

  /// Redirects localhost to 127.0.0.1. Browser storage is per origin, so there must be only one.
  private void redirectLocalhost(HttpCall call) {
    String host = call.request().getHeader(HttpHeaders.HOST);
    if (host == null || !host.startsWith(LOCALHOST)) {
      send(call);
      return;
    }
    String port = host.substring(LOCALHOST.length());
    call.response().putHeader(HttpHeaders.LOCATION, "http://127.0.0.1" + port + "/");
    call.end(307, null);
  }

  private void send(HttpCall call) {
    String template = call.endpoint().template();
    int parameter = template.indexOf('{');
    String path = parameter < 0 ? template : template.substring(0, parameter) + call.parameter();
    call.then(
        Guard.of(call) == Guard.NONE ? pages.find(path, vertx) : pages.findHosted(path, vertx),
        page -> {
          if (page == null) {
            throw HttpError.because(ErrorCode.NOT_FOUND, "there is no such page");
          }
          boolean isPreview =
              path.equals("/") && url != null && PreviewCard.isWanted(call.request());
          Buffer content =
              (isPreview ? PreviewCard.of(page, requireNonNull(url)) : page)
                  .respondTo(call.routing());
          call.end(content == null ? 304 : 200, content);
        });
  }
}
