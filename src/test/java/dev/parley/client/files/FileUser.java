package dev.parley.client.files;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.net.URI;
import java.security.SecureRandom;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/// A running program of a user who sends and fetches files.
record FileUser(SigningKey key, ChatStorageImpl storage, ChatClientImpl chat) {

  /// A new user with a published key and a blocking client.
  static FileUser create(URI node) {
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    OwnKeys.create(storage.keys(), new SecureRandom());
    FileUser user = new FileUser(SigningKey.random(), storage, null).at(node);
    await(user.chat.encrypted().keys().status());
    return user;
  }

  /// Another program of this user, on the same device.
  FileUser at(URI... nodes) {
    return at(ParleyClientImpl::blocking, nodes);
  }

  FileUser at(Function<ClientOptions, ParleyClientImpl> client, URI... nodes) {
    ParleyClientImpl plain = client.apply(ClientOptions.of(List.of(nodes), key));
    return new FileUser(key, storage, ChatClientImpl.of(plain, storage));
  }

  Recipient dialog() {
    return new Recipient.Peer(key.address());
  }

  FileClient files() {
    return chat.files();
  }

  Future<Sent> send(Recipient to, FileUpload... files) {
    return chat.send(
        to, Outgoing.of("").withFiles(List.of(files)).withConcern(WriteConcern.COMMITTED));
  }

  /// The newest first.
  List<ChatMessage> read(Recipient with) {
    return await(chat.messages(with, MessageFilter.latest(50))).page().messages();
  }

  FileDownload latest(Recipient with) {
    return read(with).getFirst().downloads().getFirst();
  }

  /// Whether the node serves a file of this user.
  boolean isLive(Hash id) {
    return await(
        chat.encrypted()
            .plain()
            .requests()
            .get(path(id), _ -> true)
            .recover(failure ->
                FileRequests.isRefusal(failure, "no_file")
                    ? Future.succeededFuture(false)
                    : Future.failedFuture(failure)));
  }

  String path(Hash id) {
    return "/files/" + key.address() + "/" + id;
  }

  static byte[] content(int size) {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    return content;
  }

  static FileException.Reason reason(Future<?> future) {
    Throwable failure = failure(future);
    if (failure instanceof FileException file) {
      return file.reason();
    }
    throw new AssertionError(failure);
  }
}
