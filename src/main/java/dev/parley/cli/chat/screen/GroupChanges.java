package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.client.Receipt;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.util.Map;

/** Keeps the interactive chats from making a group too large for encryption. */
public final class GroupChanges {

  private GroupChanges() {}

  /** Adds a member or changes a role; fails if that would end the group's encryption. */
  public static Future<Receipt> add(EncryptedClient client, Hash group, Address user, Role role) {
    return client
        .wouldEndEncryption(group, user)
        .compose(
            ends ->
                ends
                    ? refuse("`parley chat group add` adds the member anyway")
                    : client.plain().groups().add(group, user, role));
  }

  /** Creates a group or channel; fails if the group would be too large for encryption. */
  static Future<Receipt> create(
      EncryptedClient client, ChatKind kind, String title, Map<Address, Role> others) {
    return kind == ChatKind.GROUP && others.size() >= EncryptedClient.MAX_MEMBERS
        ? refuse("`parley chat group create` creates it anyway")
        : client.plain().groups().create(kind, title, others);
  }

  private static Future<Receipt> refuse(String advice) {
    return Future.failedFuture(new Malformed("larger groups are not encrypted; " + advice));
  }
}
