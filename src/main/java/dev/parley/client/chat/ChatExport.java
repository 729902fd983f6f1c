package dev.parley.client.chat;

import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.History;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.io.Writer;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Writes one stored chat as a web page or as JSON, with its edits, deletes and reactions applied.
 * It leaves out disappearing messages and the content of files. It needs no node. The methods
 * block, so do not call them on an event loop.
 */
public final class ChatExport {

  private final Recipient chat;
  private final StoreView view;
  private final ChatFacts facts;
  private final Names names;

  private ChatExport(ChatStorage storage, Address user, Recipient chat) {
    Blocking blocking = Blocking.of(user, storage.shared().read());
    if (chat instanceof Recipient.Peer) {
      // A dialog keeps what it has, also with somebody who is blocked.
      blocking = new Blocking(user, Set.of(), blocking.settings());
    }
    this.chat = chat;
    this.view =
        new StoreView(storage, blocking, storage.groups()::state, System.currentTimeMillis());
    this.facts = view.facts(chat);
    this.names = new Names(user, text -> text, any -> false);
    Map<Address, String> known = new HashMap<>();
    for (StoredKeys.Person person : new StoredKeys(storage.keys(), user).people()) {
      IdentityBlob.parse(person.blob())
          .flatMap(IdentityBlob::name)
          .ifPresent(name -> known.put(person.address(), name));
    }
    names.learn(known.keySet(), known);
  }

  /**
   * @param user whose storage it is
   */
  public static ChatExport of(ChatStorage storage, Address user, Recipient chat) {
    return new ChatExport(storage, user, chat);
  }

  /** Writes a page that needs no other file and has no script. Returns the number of messages. */
  public long writePage(Writer out, ZoneId zone) throws IOException {
    ExportPage page = new ExportPage(names, zone);
    out.write(page.head(facts.peer() == null ? title() : page.label(facts.peer())));
    return writeLines(out, "", page::article);
  }

  /** Writes one JSON object. Returns the number of messages. */
  public long writeJson(Writer out) throws IOException {
    ExportJson json = new ExportJson(names);
    out.write(json.head(chat.chat(facts.self()), facts, title(), view.nowMs));
    long count = writeLines(out, ",", json::message);
    out.write(json.end());
    return count;
  }

  private String title() {
    return facts.group() == null ? "" : facts.group().group().title();
  }

  private long writeLines(Writer out, String separator, Function<ChatMessage, String> format)
      throws IOException {
    long count = 0;
    Iterator<ChatMessage> texts =
        view.messages(chat, History.Range.OLDEST_FIRST)
            .filter(one -> one.content() instanceof Content.Text && one.disappearsAt() == null)
            .iterator();
    while (texts.hasNext()) {
      out.write((count++ == 0 ? "" : separator) + "\n" + format.apply(texts.next()));
    }
    out.write('\n');
    return count;
  }
}
