package dev.parley.cli;

/**
 * Checks the Java version and starts {@link Main}. Only this class is compiled for Java 8, so that
 * an old Java shows a clear error message.
 */
public final class Launcher {

  private static final int OLDEST = 17;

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
    // Main handles all failures itself.
    Class.forName("dev.parley.cli.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) args);
  }

  /** Before Java 9 the versions are 1.8, 1.7 and so on. */
  static boolean isEnough(String version) {
    return version.indexOf('.') < 0 && Integer.parseInt(version) >= OLDEST;
  }
}
