package dev.parley.cli.chat.text;

import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.devices.OwnDevice;
import dev.parley.client.devices.SharedSettings;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Describes the user's devices. */
public final class DeviceLines {

  /** The name of this device, until the user gives it another. */
  public static final String DEFAULT_NAME = System.getProperty("os.name") + " (Terminal)";

  private DeviceLines() {}

  /** The list of devices. None of them is new afterwards. */
  public static Future<List<OwnDevice>> read(DevicesClient devices) {
    return devices
        .settings()
        .map(SharedSettings::devices)
        .compose(all -> devices.markNoticed(all).map(all));
  }

  public static String of(OwnDevice device) {
    String seen = device.isThis() ? "this device" : "seen " + TimeText.date(device.seen());
    return "%s  %s  added %s, %s%s"
        .formatted(
            device.id().toHex().substring(0, 8),
            Printable.quoted(device.name()),
            TimeText.date(device.added()),
            seen,
            device.isNew() ? " (new)" : "");
  }

  /** Tells of a new device, and of the command that lists it. */
  public static Optional<String> notice(SharedSettings settings, String command) {
    return settings.devices().stream()
        .filter(OwnDevice::isNew)
        .findFirst()
        .map(
            device ->
                "A new device logged in: " + Printable.quoted(device.name()) + ". See " + command);
  }
}
