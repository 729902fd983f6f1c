package dev.parley.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;

/**
 * Puts the pages of an embedding program into a sandbox: they share an address with the web client,
 * whose keys they must not read.
 */
final class EmbeddedPages {

  private static final String POLICY =
      "sandbox allow-scripts allow-forms allow-modals allow-popups"
          + " allow-popups-to-escape-sandbox allow-downloads";

  private static final String OWN = EmbeddedPages.class.getName();

  private EmbeddedPages() {}

  /**
   * Adds the sandbox policy to the responses of the program's routes, next to their own policies.
   */
  static void confine(RoutingContext context) {
    context.addHeadersEndHandler(
        sending -> {
          if (context.get(OWN) == null) {
            context.response().headers().add("content-security-policy", POLICY);
          }
        });
    context.next();
  }

  /** Exempts a request from the sandbox, because the node itself will answer it. */
  static HttpServerRequest release(RoutingContext context) {
    context.put(OWN, true);
    return context.request();
  }
}
