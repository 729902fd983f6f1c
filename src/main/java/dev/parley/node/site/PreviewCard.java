package dev.parley.node.site;

import dev.parley.base.BaseUrl;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.util.regex.Pattern;

/// The web client's HTML for link-preview crawlers, which need an absolute icon URL. Browsers must
/// not get this variant: the service worker and `parley verify` expect the same bytes from every
/// node.
final class PreviewCard {

  private static final String ICON = "client/icon-512.png";

  /// The user agents of link-preview crawlers. Signal identifies as WhatsApp, and iMessage as
  /// Facebook's crawler.
  private static final Pattern PROGRAMS =
      Pattern.compile("(?i)bot\\b|whatsapp|facebookexternalhit|preview|synapse|mastodon");

  private PreviewCard() {}

  /// Whether a request is from a link-preview crawler. `Sec-Fetch-Mode` rules out browsers, since
  /// some phone model names end in "bot".
  static boolean isWanted(HttpServerRequest request) {
    String agent = request.getHeader(HttpHeaders.USER_AGENT);
    return agent != null
        && request.getHeader("sec-fetch-mode") == null
        && PROGRAMS.matcher(agent).find();
  }

  static Page of(Page page, URI base) {
    String icon = BaseUrl.resolve(base, "/" + ICON).toASCIIString();
    return page.replacing("content=\"" + ICON, "content=\"" + icon);
  }
}
