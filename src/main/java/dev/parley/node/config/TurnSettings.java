package dev.parley.node.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.base.HostPort;
import dev.parley.base.failure.FailureText;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.turn.TurnOptions;
import dev.parley.node.turn.TurnUrl;
import dev.parley.protocol.Access;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the table `[turn]` of the settings. Errors omit the secret.
public final class TurnSettings {

  private static final String URLS = "turn.urls";
  private static final String BACKEND = "turn.backend";
  private static final String SECRET = "turn.secret";
  private static final String SECRET_FILE = "turn.secret_file";

  private static final int MAX_FILE_BYTES = 1024;

  /// Any member could brute-force a short secret offline, from a credential.
  private static final Pattern SECRET_FORM = Pattern.compile("[ -~]{16,256}");

  private TurnSettings() {}

  static TurnOptions read(Settings settings) {
    List<String> urls = settings.list(URLS, List.of());
    if (urls.size() > TurnOptions.MAX_URLS) {
      throw settings.wrong(URLS, "must have at most " + TurnOptions.MAX_URLS + " URLs");
    }
    List<TurnUrl> parsed = urls.stream().map(url -> url(settings, url)).toList();
    InetSocketAddress backend = backend(settings);
    String secret = settings.text(SECRET, "").strip();
    Path file = settings.text(SECRET_FILE, "").isEmpty() ? null : settings.path(SECRET_FILE, null);
    if (backend == null && parsed.stream().noneMatch(TurnUrl::isRelay)) {
      settings.ignore("name a TURN server in turn.urls or turn.backend", SECRET, SECRET_FILE);
      return new TurnOptions(urls, null, null, null);
    }
    if (secret.isEmpty() && file == null) {
      throw settings.wrong(
          backend == null ? URLS : BACKEND,
          "needs turn.secret or turn.secret_file too: coturn's static-auth-secret");
    }
    if (urls.isEmpty()) {
      settings.ignoreAt(
          Set.of(Access.OPEN),
          "an open node would relay calls for anybody; to allow that, set turn.urls",
          "turn.");
    }
    if (secret.isEmpty()) {
      return new TurnOptions(urls, backend, null, file);
    }
    settings.ignore("turn.secret takes precedence", SECRET_FILE);
    return new TurnOptions(urls, backend, checked(secret, SECRET), null);
  }

  /// Returns the options with the secret from their file, if they name one. Blocks.
  public static TurnOptions loadSecret(TurnOptions options) {
    Path file = options.secretFile();
    if (file == null) {
      return options;
    }
    String setting = SECRET_FILE + " = " + file;
    try (InputStream input = Files.newInputStream(file)) {
      String secret = new String(input.readNBytes(MAX_FILE_BYTES), UTF_8).strip();
      return new TurnOptions(options.urls(), options.backend(), checked(secret, setting), null);
    } catch (IOException e) {
      throw new InvalidSettingException(setting + " cannot be read: " + FailureText.of(e));
    }
  }

  private static String checked(String secret, String setting) {
    if (!SECRET_FORM.matcher(secret).matches()) {
      throw new InvalidSettingException(
          setting
              + " must have one line of 16 to 256 ASCII characters: make one with `openssl rand -hex 32`");
    }
    return secret;
  }

  private static TurnUrl url(Settings settings, String text) {
    TurnUrl url = TurnUrl.parse(text);
    if (url == null) {
      throw settings.wrong(
          URLS,
          "must be stun:, turn: or turns: URLs, such as turn:turn.example.org:3478?transport=udp");
    }
    return url;
  }

  private static @Nullable InetSocketAddress backend(Settings settings) {
    String text = settings.text(BACKEND, "");
    if (text.isEmpty()) {
      return null;
    }
    HostPort address = HostPort.parse(text);
    if (address == null || TurnUrl.parse("turn:" + text) == null) {
      throw settings.wrong(BACKEND, "must be HOST:PORT, such as 127.0.0.1:3478");
    }
    return InetSocketAddress.createUnresolved(address.host(), address.port());
  }
}
