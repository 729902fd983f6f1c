package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.KeyOffer;
import dev.parley.client.e2ee.KeyRequest;
import dev.parley.protocol.Address;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;

/** The commands /ask and /give, which request and share the keys of earlier messages. */
final class KeyCommands {

  private static final DateTimeFormatter DATE = DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG);

  private final EncryptedClient client;
  private final ScreenModel model;

  /** The offer that was shown to the user and awaits confirmation, or null. */
  private KeyOffer offer;

  KeyCommands(EncryptedClient client, ScreenModel model) {
    this.client = client;
    this.model = model;
  }

  /**
   * Asks for the keys of all messages in a chat that this device cannot decrypt.
   *
   * @param named null if the user named nobody
   */
  void ask(Chat chat, Address named) {
    Address whom = named == null ? peer(chat) : named;
    model.core.use(
        client.askForKeys(chat.recipient(), whom),
        count ->
            model.notice =
                count == 0
                    ? "There is nothing here that you can't read."
                    : "Asked " + model.names.of(whom) + " for the keys of " + count + " messages.");
  }

  /** The first call shows who could read which messages; the second call sends the keys. */
  void give(Chat chat, Address named) {
    Address receiver = named == null ? asker(chat) : named;
    if (offer != null
        && offer.chat().equals(chat.recipient())
        && offer.receiver().equals(receiver)) {
      KeyOffer agreed = offer;
      offer = null;
      chat.removeKeyRequest(receiver);
      model.core.use(
          client.send(agreed),
          done -> model.notice = model.names.of(receiver) + " has the keys now.");
      return;
    }
    KeyRequest request = chat.keyRequest(receiver).orElse(KeyRequest.ofAll(receiver));
    model.core.use(client.offerKeys(chat.recipient(), request), this::show);
  }

  private void show(KeyOffer found) {
    offer = found.isEmpty() ? null : found;
    model.notice =
        found.isEmpty()
            ? "There are no keys that you could give."
            : "/give again lets "
                + model.names.of(found.receiver())
                + " ("
                + found.receiver()
                + ") read "
                + found.messages()
                + " messages, since "
                + DATE.format(found.since().atZone(ZoneId.systemDefault()))
                + '.';
  }

  /** The default receiver: the only user who has asked for keys, otherwise the dialog's peer. */
  private static Address asker(Chat chat) {
    return chat.askers().size() == 1 ? chat.askers().iterator().next() : peer(chat);
  }

  private static Address peer(Chat chat) {
    if (chat.recipient() instanceof Recipient.Peer peer) {
      return peer.address();
    }
    throw new Malformed("write a name or an address after it");
  }
}
