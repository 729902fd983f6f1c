package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.MalformedException;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Exchanges ephemeral messages whose JSON content is encrypted for one reader of a chat. They
/// bypass the outbox and the history. The methods block.
public final class EphemeralMessages {

  /// The plaintext is padded to a multiple of this, so that its length does not reveal a choice.
  private static final int PADDING_BYTES = 1_024;

  private static final int PAGE = 100;
  private static final int MAX_PAGES = 100;

  private final ParleyClientImpl client;
  private final Device device;
  private final Contacts contacts;
  private final Audiences audiences;
  private final Set<Integer> subscribed = ConcurrentHashMap.newKeySet();

  EphemeralMessages(
      ParleyClientImpl client, Device device, Contacts contacts, Audiences audiences) {
    this.client = client;
    this.device = device;
    this.contacts = contacts;
    this.audiences = audiences;
  }

  /// Makes the chat client's event streams emit the ephemeral messages of a type that a chat's
  /// readers send, still encrypted.
  public void subscribe(int type) {
    subscribed.add(type);
  }

  public boolean isSubscribed(Message message) {
    return message.directive().isEphemeral()
        && message.directive().to().contains(client.address())
        && subscribed.contains(message.type());
  }

  /// Whether the author is a current reader of the chat. It may ask the node.
  public boolean isByReader(Recipient chat, Message message) {
    return audiences.forReading(chat).readers().contains(message.author());
  }

  /// Lists the subscribed messages that readers have sent to a chat since a time, oldest first.
  public List<Message> since(Recipient chat, long unixMs) {
    List<Message> found = new ArrayList<>();
    String after = Long.toString(Hlc.of(unixMs, 0));
    for (int pages = 0; after != null && pages < MAX_PAGES; pages++) {
      MessagePageImpl page =
          await(
              client.recordPage(
                  chat, MessageFilter.since(after, PAGE).addressedTo(client.address())));
      page.records().stream()
          .filter(one -> isSubscribed(one) && isByReader(chat, one))
          .forEach(found::add);
      after = page.next();
    }
    return found;
  }

  /// Decrypts a message; empty if it is malformed, or for somebody else.
  public Optional<JsonObject> open(Message message) {
    UserSecret secret = device.state().currentSecret().orElse(null);
    if (secret == null) {
      return Optional.empty();
    }
    try {
      Bytes info = info(message.type(), message.chat(), message.author(), client.address());
      Bytes plaintext = Box.open(secret.keyPair(), info, message.control());
      return plaintext.length() <= 2 * PADDING_BYTES
              && Json.decodeValue(Buffer.buffer(plaintext.view())) instanceof JsonObject json
          ? Optional.of(json)
          : Optional.empty();
    } catch (MalformedException | DecodeException _) {
      return Optional.empty();
    }
  }

  /// Encrypts a message for the addressee's current key, and posts it once.
  public Receipt send(Recipient chat, Address to, int type, JsonObject content, Duration lifetime) {
    Hash id = chat.chat(client.address());
    Bytes info = info(type, id, client.address(), to);
    Bytes box =
        Optional.ofNullable(contacts.refreshKeys(id, List.of(to)).get(to))
            .flatMap(key -> Box.seal(key, info, padded(content)))
            .orElseThrow(() -> new NoEncryptionException(to));
    Directive ephemeral = Directive.to(List.of(to)).withUntil(client.nowMs() + lifetime.toMillis());
    return await(
        client.send(
            chat,
            Drafts.withDirective(Draft.control(type, box), ephemeral),
            WriteConcern.ACCEPTED));
  }

  private static byte[] padded(JsonObject content) {
    byte[] json = content.encode().getBytes(StandardCharsets.UTF_8);
    byte[] padded = Arrays.copyOf(json, (json.length / PADDING_BYTES + 1) * PADDING_BYTES);
    Arrays.fill(padded, json.length, padded.length, (byte) ' ');
    return padded;
  }

  /// The HPKE info. It binds a ciphertext to its author, so that nobody can post a copy as their
  /// own.
  private static Bytes info(int type, Hash chat, Address author, Address to) {
    return Bytes.of(
        ByteWriter.inDomain("parley/ephemeral/1")
            .u8(type)
            .bytes(chat)
            .bytes(author)
            .bytes(to)
            .hash()
            .view());
  }
}
