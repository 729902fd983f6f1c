package dev.parley;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/// The error messages of the operating system, which are in the language of the locale.
public final class SystemMessages {

  private SystemMessages() {}

  /// Returns the device that fails every write. Skips the test on a system without it.
  public static File fullDevice() {
    File device = new File("/dev/full");
    assumeTrue(device.exists(), "needs /dev/full, which Linux has");
    return device;
  }

  /// Returns what the system tells this process about a full disk.
  public static String diskFull() {
    try (OutputStream out = new FileOutputStream(fullDevice())) {
      out.write(0);
      throw new AssertionError("/dev/full has accepted a write");
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  /// Returns the environment that gives a process a locale. Skips the test if it is missing.
  public static Map<String, String> environmentOf(String locale)
      throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("LC_ALL", locale, "LANGUAGE", "");
    ProcessBuilder trial = new ProcessBuilder("locale", "charmap");
    trial.environment().putAll(environment);
    Programs.assumeInstalled(
        Programs.run(trial).strip().equals("UTF-8"), "there is no locale " + locale);
    return environment;
  }
}
