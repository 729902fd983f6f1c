package dev.parley.node.config;

import dev.parley.base.MalformedException;
import dev.parley.base.VisibleCharacters;
import dev.parley.crypto.JoinLink;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.roster.MembershipOptions;
import dev.parley.protocol.Access;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the settings that say who may use a node, and what it is called.
final class MembershipSettings {

  private static final int NODE_NAME_BYTES = 32;
  private static final int NETWORK_NAME_BYTES = 64;

  private enum Choice {
    AUTO,
    LOCAL,
    PRIVATE,
    OPEN
  }

  private MembershipSettings() {}

  static MembershipOptions read(Settings settings) {
    MembershipOptions defaults = MembershipOptions.DEFAULT;
    Choice access = settings.choice("access", Choice.AUTO, Choice.class);
    return new MembershipOptions(
        access == Choice.AUTO ? null : Access.valueOf(access.name()),
        join(settings.text("join", "")),
        url(settings),
        name(settings, "node.name", defaults.nodeName(), NODE_NAME_BYTES),
        name(settings, "network_name", defaults.networkName(), NETWORK_NAME_BYTES),
        visible(settings, "first_group", defaults.firstGroup(), NETWORK_NAME_BYTES));
  }

  /// Parses the join link. The error omits the value, since the link is a secret.
  private static @Nullable JoinLink join(String text) {
    try {
      return text.isEmpty() ? null : JoinLink.parse(text);
    } catch (MalformedException e) {
      throw new InvalidSettingException("join: the " + e.getMessage());
    }
  }

  private static @Nullable URI url(Settings settings) {
    String text = settings.text("http.url", "");
    try {
      if (text.isEmpty()) {
        return null;
      }
      URI url = new URI(text);
      if (isBaseUrl(url)) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Falls through to the validation error.
    }
    throw settings.wrong("http.url", "must be an address such as https://chat.example.org");
  }

  static boolean isBaseUrl(URI url) {
    return url.getHost() != null
        && Set.of("http", "https").contains(String.valueOf(url.getScheme()))
        && url.getRawUserInfo() == null
        && url.getRawQuery() == null
        && url.getRawFragment() == null;
  }

  private static String name(Settings settings, String setting, String otherwise, int maxBytes) {
    String name = visible(settings, setting, otherwise, maxBytes);
    return name.isEmpty() ? otherwise : name;
  }

  private static String visible(Settings settings, String setting, String otherwise, int maxBytes) {
    String name = settings.text(setting, otherwise).strip();
    if (name.getBytes(StandardCharsets.UTF_8).length > maxBytes
        || !name.codePoints().allMatch(VisibleCharacters::contains)) {
      throw settings.wrong(setting, "must be at most " + maxBytes + " bytes of visible characters");
    }
    return name;
  }
}
