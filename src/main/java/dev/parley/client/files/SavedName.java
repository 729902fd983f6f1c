package dev.parley.client.files;

import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.regex.Pattern;

/// Chooses the name under which a file is saved.
final class SavedName {

  /// The device names that Windows reserves, even with an extension.
  private static final Pattern DEVICE =
      Pattern.compile(
          "(?i)(CON|CONIN\\$|CONOUT\\$|PRN|AUX|NUL|(COM|LPT)[0-9\u00b9\u00b2\u00b3]) *(\\..*)?");

  private static final Pattern ACCENTS = Pattern.compile("(?<=[A-Za-z])\\p{M}+");
  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

  private SavedName() {}

  /// A name that the directory's file system accepts, and that is neither a device nor an option.
  ///
  /// @param title the sanitized name from [Attachment#title]
  static String in(Path directory, String title) {
    String name = accepts(directory, title) ? title : ascii(title);
    return name.startsWith("-") || DEVICE.matcher(name).matches() ? '_' + name : name;
  }

  /// Whether the file system accepts a name. The JVM encodes names in the locale's charset, which
  /// may be ASCII.
  @SuppressWarnings("ReturnValueIgnored") // Only the exception matters.
  private static boolean accepts(Path directory, String name) {
    try {
      directory.resolve(name);
      return true;
    } catch (InvalidPathException _) {
      return false;
    }
  }

  /// Reduces a name to ASCII, and sanitizes it again, since Unicode decomposition can yield
  /// forbidden characters.
  static String ascii(String name) {
    String plain = ACCENTS.matcher(Normalizer.normalize(name, Normalizer.Form.NFD)).replaceAll("");
    return AttachmentImpl.clean(NOT_ASCII.matcher(plain).replaceAll("_"));
  }
}
