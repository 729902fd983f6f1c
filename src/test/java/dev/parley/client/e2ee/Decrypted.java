package dev.parley.client.e2ee;

import static dev.parley.Wait.await;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import java.util.List;

/// Reads a chat straight from the node, without a device's history.
public final class Decrypted {

  private Decrypted() {}

  /// Returns the latest messages that are authorized and meant for the user, the newest first.
  public static List<ReadMessage> latest(EncryptedClient client, Recipient chat, int limit) {
    await(client.keys().status());
    var page = await(client.plain().recordPage(chat, MessageFilter.latest(limit)));
    return await(client.open(chat, page.records()));
  }
}
