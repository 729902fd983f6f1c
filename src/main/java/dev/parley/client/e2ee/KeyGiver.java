package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.base.Chunks;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.WriteConcern;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * Answers the key requests of others, and gives history to those whom the user adds. Thread-safe.
 */
final class KeyGiver {

  private static final int WAIT_MS_PER_READER = 100;
  private static final int MAX_CHATS = 256;

  private final ParleyClient client;
  private final Device device;
  private final Contacts contacts;
  private final Audiences audiences;
  private final Keyrings keyrings;
  private final Function<Recipient, Future<Boolean>> isAccepted;
  private final Turns turns = new Turns();

  /** The newest request of each user that this run has seen. */
  private final Map<Recipient, Map<Address, Standing>> standing = new BoundedMap<>(MAX_CHATS);

  private record Standing(Address asker, long hlc, KeyRequest request) {}

  KeyGiver(
      ParleyClient client,
      Device device,
      Contacts contacts,
      Audiences audiences,
      Keyrings keyrings,
      Function<Recipient, Future<Boolean>> isAccepted) {
    this.client = client;
    this.device = device;
    this.contacts = contacts;
    this.audiences = audiences;
    this.keyrings = keyrings;
    this.isAccepted = isAccepted;
  }

  /** Whether a grant is another user's, to the asker alone, and later than the request. */
  static boolean isAnswer(Message grant, Address asker, long requestHlc) {
    return grant.type() == KeyGrant.TYPE
        && grant.hlc() > requestHlc
        && !grant.author().equals(asker)
        && grant.directive().to().equals(List.of(asker));
  }

  /**
   * Takes the key requests among messages, and answers them in the background.
   *
   * @param waits whether other devices see them at the same moment. Then each waits at random, so
   *     that few answer.
   */
  void note(Recipient chat, Audience audience, List<Message> messages, boolean waits) {
    List<Address> askers = remember(chat, messages);
    if (!waits) {
      answerAll(chat);
      return;
    }
    for (Address asker : askers) {
      client
          .requests()
          .pause(SharedRandom.INSTANCE.nextInt(1 + WAIT_MS_PER_READER * audience.readers().size()))
          .onSuccess(paused -> answer(chat, asker::equals));
    }
  }

  /** Returns the users whose request is new. */
  private synchronized List<Address> remember(Recipient chat, List<Message> messages) {
    List<Address> askers = new ArrayList<>();
    for (Message message : messages) {
      KeyRequest.of(Draft.of(message))
          .ifPresent(
              request -> {
                Map<Address, Standing> byUser =
                    standing.computeIfAbsent(
                        chat, any -> new BoundedMap<>(EncryptedClient.MAX_READERS));
                Standing before = byUser.get(message.author());
                if (before == null || before.hlc < message.hlc()) {
                  byUser.put(
                      message.author(), new Standing(message.author(), message.hlc(), request));
                  askers.add(message.author());
                }
              });
    }
    return askers.stream().distinct().toList();
  }

  private synchronized List<Standing> standingIn(Recipient chat, Predicate<Address> askers) {
    return standing.getOrDefault(chat, Map.of()).values().stream()
        .filter(one -> one.request.answers() > 0 && askers.test(one.asker))
        .toList();
  }

  /** Answers in all chats without a wait. It never fails. */
  Future<?> answerEverywhere() {
    List<Recipient> chats;
    synchronized (this) {
      chats = List.copyOf(standing.keySet());
    }
    Future<?> done = turns.idle();
    for (Recipient chat : chats) {
      done = done.compose(before -> answerAll(chat));
    }
    return done;
  }

  /** The same in one chat. */
  Future<?> answerAll(Recipient chat) {
    return answer(chat, asker -> true);
  }

  private Future<?> answer(Recipient chat, Predicate<Address> askers) {
    if (standingIn(chat, askers).isEmpty()) {
      return Future.succeededFuture();
    }
    return turns
        .run(
            chat.chat(client.address()),
            () ->
                audiences
                    .forReading(chat)
                    .compose(
                        audience ->
                            client.compute(
                                () ->
                                    standingIn(chat, askers).stream()
                                        .filter(one -> canAnswer(one, audience))
                                        .toList()))
                    .compose(
                        open ->
                            open.isEmpty()
                                ? Future.<Void>succeededFuture()
                                : isAccepted
                                    .apply(chat)
                                    .compose(
                                        accepted -> answerEach(chat, accepted ? open : List.of()))))
        .otherwise(KeyGiver::log);
  }

  private boolean canAnswer(Standing one, Audience audience) {
    Keyring ring = keyrings.get(audience.chat());
    return one.hlc > ring.answered.getOrDefault(one.asker, 0L)
        && !(one.asker.equals(client.address()) && one.hlc <= ring.request.hlc())
        && one.request.ids().stream().anyMatch(toGive(ring, one.asker, audience)::containsKey);
  }

  private Map<Hash, ChatKey> toGive(Keyring ring, Address user, Audience audience) {
    return ring.toGive(user, device.state().contact(user).newSecretMs(), audience, client.nowMs());
  }

  /** A request that fails stands, and keeps no other from its answer. */
  private Future<Void> answerEach(Recipient chat, List<Standing> open) {
    Future<Void> done = Future.succeededFuture();
    for (Standing one : open) {
      done =
          done.compose(
              before ->
                  answerOne(chat, one)
                      .recover(
                          failure ->
                              Retries.isTemporary(failure)
                                  ? Future.failedFuture(failure)
                                  : Future.succeededFuture(log(failure))));
    }
    return done;
  }

  private Future<Void> answerOne(Recipient chat, Standing one) {
    return answersTo(chat, one)
        .compose(
            answers ->
                answers >= one.request.answers()
                    ? Future.succeededFuture(true)
                    : give(chat, one.asker))
        .compose(
            isDone ->
                isDone
                    ? client.compute(
                        () ->
                            keyrings.update(
                                chat.chat(client.address()),
                                ring -> ring.answered.merge(one.asker, one.hlc, Math::max)))
                    : Future.succeededFuture())
        .mapEmpty();
  }

  /** How many other readers have answered a request. */
  private Future<Long> answersTo(Recipient chat, Standing one) {
    MessageFilter since =
        MessageFilter.since(Long.toString(one.hlc), KeyRequest.MAX_ANSWERS).addressedTo(one.asker);
    return audiences
        .forReading(chat)
        .compose(
            audience ->
                client
                    .messages(chat, since)
                    .map(
                        page ->
                            page.messages().stream()
                                .filter(grant -> isAnswer(grant, one.asker, one.hlc))
                                .map(Message::author)
                                .filter(author -> !author.equals(client.address()))
                                .filter(audience.readers()::contains)
                                .distinct()
                                .count()));
  }

  /** Grants all that a user may get. Returns false if the user has no public key yet. */
  Future<Boolean> give(Recipient chat, Address user) {
    return contacts
        .refreshKeys(chat.chat(client.address()), List.of(user))
        .compose(
            publicKeys ->
                publicKeys.isEmpty()
                    ? Future.succeededFuture(false)
                    : audiences.write(chat, to -> grantAll(to, user, publicKeys)).map(true));
  }

  private Future<Void> grantAll(
      Audiences.Destination to, Address user, Map<Address, Bytes> publicKey) {
    Audience audience = to.audience();
    return client
        .compute(
            () -> List.copyOf(toGive(keyrings.reload(audience.chat()), user, audience).values()))
        .compose(
            keys -> {
              Future<Void> done = Future.succeededFuture();
              for (List<ChatKey> some : Chunks.of(keys, KeyGrant.MAX_KEYS)) {
                done = done.compose(before -> grant(to, user, publicKey, some));
              }
              return done;
            });
  }

  private Future<Void> grant(
      Audiences.Destination to, Address user, Map<Address, Bytes> publicKey, List<ChatKey> keys) {
    Hash chat = to.audience().chat();
    return client
        .compute(
            () ->
                new KeyGrant(to.audience().removals(), keys)
                    .seal(chat, client.address(), publicKey)
                    .orElseThrow(
                        () -> {
                          contacts.markKeyless(List.of(user));
                          return new NoEncryptionException(user);
                        }))
        .compose(grant -> client.send(to.to(), grant, WriteConcern.ACCEPTED, 0, to.conditions()))
        .compose(
            receipt ->
                client.compute(
                    () ->
                        keyrings.update(
                            chat,
                            ring ->
                                ring.gave(
                                    user,
                                    keys.stream().map(key -> key.id(chat)).toList(),
                                    client.nowMs()))))
        .mapEmpty();
  }

  private static Void log(Throwable failure) {
    LoggerFactory.getLogger(EncryptedClient.class)
        .debug("A key request was not answered: {}", failure.toString());
    return null;
  }
}
