package dev.parley.cli;

/// Checks the Java version and starts [Main]. Only this class is compiled for Java 8, so that an
/// old Java shows a clear error message.
public final class Launcher {

  private static final int OLDEST = 25;

  private Launcher() {}

  public static void main(String[] args) throws ReflectiveOperationException {
    String version = System.getProperty("java.specification.version");
    if (!isEnough(version)) {
      System.err.println(
          "parley: needs Java "
              + OLDEST
              + " or newer; this is Java "
              + version
              + " in "
              + System.getProperty("java.home"));
      System.exit(1);
    }
    // Catches nothing, since Main handles all failures itself.
    Class.forName("dev.parley.cli.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) args);
  }

  /// Whether a Java version is supported. Versions with a dot, such as 1.8, predate Java 9.
  static boolean isEnough(String version) {
    return version.indexOf('.') < 0 && Integer.parseInt(version) >= OLDEST;
  }
}
