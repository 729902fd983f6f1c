package dev.parley.client.conversation;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.UnreachableException;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.PinnedNetwork;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.StoredMessage;
import dev.parley.client.sync.DeviceSync;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The reader's device in a story. Many stories have records that an honest node would refuse or
/// erase, so they are written into the storage, and read through a [ChatClient] that is offline.
final class StoryDevice implements AutoCloseable {

  private static final URI NO_NODE = URI.create("http://127.0.0.1:1");

  private final ChatStorageImpl storage = ChatStorageImpl.inMemory();
  private final Recipient chat;
  private final Hash chatId;
  private final ChatClientImpl client;
  private final DeviceSync sync;
  private long nowMs;

  StoryDevice(Story story) {
    chat = story.chat();
    chatId = chat.chat(story.reader());
    ClientOptions options =
        ClientOptions.of(NO_NODE, story.readerKey()).withClock(() -> Instant.ofEpochMilli(nowMs));
    List<MemberOp> roster = story.roster();
    if (!roster.isEmpty()) {
      PinnedNetwork.set(storage.groups(), roster.getFirst().chat());
    }
    client = ChatClientImpl.of(ParleyClientImpl.blocking(options), storage);
    sync = new DeviceSync(client.encrypted(), storage);
    roster.forEach(client.encrypted()::keepGroupOp);
    story.blocked().forEach(user -> await(client.block(user)));
    storage
        .chats()
        .update(
            chat,
            stored -> {
              stored.hasBeginning = true;
              stored.addComplete(0, Hlc.of(story.now(), 0));
            });
  }

  /// Stores an op or a message, and erases what is due at that time.
  void receive(Object record, long timeMs) {
    nowMs = timeMs;
    History history = storage.history();
    if (record instanceof MemberOp op) {
      client.encrypted().keepGroupOp(op);
    } else if (record instanceof Story.ReceivedPurge purge) {
      nowMs = purge.receivedAt();
      client.encrypted().keepGroupOp(purge.op());
      sync.schedulePurgedTexts();
      nowMs = timeMs;
    } else {
      history.add(List.of((StoredMessage) record), facts(), nowMs);
    }
    sync.schedulePurgedTexts();
    history.eraseExpired(client.address(), _ -> facts(), nowMs);
    history.eraseHidden(chatId, facts(), nowMs);
  }

  private ChatFacts facts() {
    return sync.facts(chat, _ -> false);
  }

  List<ChatMessage> messages() {
    try {
      return await(client.messages(chat, MessageFilter.latest(50))).page().messages().stream()
          .sorted()
          .toList();
    } catch (UnreachableException nothingToShow) {
      return List.of();
    }
  }

  Optional<GroupDetails> group() {
    return await(client.knownGroup(chatId));
  }

  Duration timer() {
    return group()
        .map(GroupDetails::timer)
        .orElseGet(() ->
            ChatTimer.latest(storage.history().timers(chatId), nowMs)
                .map(latest -> ((Content.Timer) latest.content()).duration())
                .orElse(Duration.ZERO));
  }

  boolean hasErased(Hash id) {
    FullMessage stored = storage.history().find(chatId, id);
    return stored == null || stored.posted().erased() != null;
  }

  @Override
  public void close() {
    await(client.close());
  }
}
