package dev.parley.cli.chat.screen;

import dev.parley.client.Recipient;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jline.utils.AttributedString;

/** A model with some people, and what a screen of a size shows of it. */
final class Drawn {

  static final long NOON = 1_765_972_800_000L;

  final Address self = SigningKey.random().address();
  final ChatModel model = new ChatModel(self, new Blocked(DeviceStore.inMemory()));

  private int sent;

  /** A conversation with somebody of that name, the latest one so far. */
  Chat person(String name) {
    Address address = SigningKey.random().address();
    model.names.learn(List.of(address), Map.of(address, name));
    Chat chat = model.chats.with(new Recipient.Peer(address));
    chat.activity = ++sent;
    chat.loaded = true;
    return chat;
  }

  Entry writes(Chat chat, String text) {
    return add(chat, ((Recipient.Peer) chat.recipient).address(), text);
  }

  Entry answers(Chat chat, String text) {
    return add(chat, self, text);
  }

  private Entry add(Chat chat, Address author, String text) {
    long ts = NOON + 1_000L * ++sent;
    Hash id = Hash.of(new byte[Hash.LENGTH]);
    Entry entry = new Entry(Hlc.of(ts, 0), id, ts, author, text, "", null, null);
    chat.arrived(entry);
    return entry;
  }

  void writesLines(Chat chat, int count) {
    IntStream.rangeClosed(1, count).forEach(number -> writes(chat, "line " + number));
  }

  ScreenView view(int width, int height) {
    return new ScreenView(model, width, height, ZoneOffset.UTC);
  }

  List<String> lines(int width, int height) {
    return view(width, height).draw().lines().stream().map(AttributedString::toString).toList();
  }

  String screen(int width, int height) {
    return String.join("\n", lines(width, height));
  }
}
