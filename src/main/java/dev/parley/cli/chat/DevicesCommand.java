package dev.parley.cli.chat;

import dev.parley.cli.chat.text.DeviceLines;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.devices.OwnDevice;
import dev.parley.client.e2ee.MissingKeysException;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** {@code parley chat devices}: lists the user's devices. */
final class DevicesCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> name =
      option("--name", "NAME", String.class, "List this device under this name.");
  private final Argument<String> forget =
      option(
          "--forget",
          "ID",
          String.class,
          "Remove another device from the list. That does not lock it out; `parley chat lost` does.");

  DevicesCommand(ChatCommand chat) {
    super(
        "List your devices, and exchange your contacts and settings with them.",
        "This one is listed once you have chatted interactively, or have given it a name.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      DevicesClient devices = link.chat().devices();
      link.await(devices.sync());
      if (forget.get() != null) {
        link.await(devices.forgetDevice(find(link.settings().devices(), forget.get()).id()));
      }
      if (name.get() != null) {
        link.await(devices.nameThisDevice(name.get()));
      }
      chat.warnIfUnsent(link);
      for (OwnDevice device : link.await(DeviceLines.read(devices))) {
        chat.print(json(device), DeviceLines.of(device));
      }
    } catch (MissingKeysException e) {
      throw EncryptionFormat.advise(e, null);
    }
  }

  private static OwnDevice find(List<OwnDevice> all, String id) {
    List<OwnDevice> found =
        all.stream().filter(one -> !one.isThis() && one.id().toHex().startsWith(id)).toList();
    if (found.size() != 1) {
      throw new Failure(
          (found.isEmpty() ? "no other device has" : "several devices have")
              + " this id: see `parley chat devices`");
    }
    return found.get(0);
  }

  private static JsonObject json(OwnDevice device) {
    return new JsonObject()
        .put("id", device.id().toHex())
        .put("name", device.name())
        .put("added_ts", device.added().toEpochMilli())
        .put("seen_ts", device.seen().toEpochMilli())
        .put("this", device.isThis());
  }
}
