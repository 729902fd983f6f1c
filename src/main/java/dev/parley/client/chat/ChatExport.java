package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.Content;
import dev.parley.client.IdentityBlob;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.history.ChangeIndex;
import dev.parley.client.history.Kept;
import dev.parley.client.history.LocalHistory;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.io.Writer;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes one chat of the history as a web page or as JSON, with its edits, deletes and reactions
 * applied. It leaves out disappearing messages and the content of files. It needs no node. The
 * methods block, so do not call them on an event loop.
 */
@Stable
public final class ChatExport {

  private final ChatStorage storage;
  private final LocalHistory history;
  private final Recipient chat;
  private final Blocking blocking;
  private final ChatFacts facts;
  private final Names names;

  /** A text as the chat shows it. */
  record Line(Posted message, MessageView view) {

    /** Null if it was deleted. */
    Content.Text text() {
      return view.state() == MessageView.State.SHOWN ? (Content.Text) view.content() : null;
    }
  }

  private ChatExport(ChatStorage storage, Recipient chat) {
    this.storage = storage;
    this.history = storage.requireHistory();
    this.chat = chat;
    this.blocking = Blocking.of(history.user(), storage.shared().read());
    this.facts = blocking.facts(chat, storage.groups()::state);
    this.names = new Names(history.user(), text -> text, user -> false);
    Map<Address, String> known = new HashMap<>();
    for (StoredKeys.Person person : new StoredKeys(storage.keys(), history.user()).people()) {
      IdentityBlob.parse(person.blob())
          .flatMap(IdentityBlob::name)
          .ifPresent(name -> known.put(person.address(), name));
    }
    names.learn(known.keySet(), known);
  }

  /**
   * @param storage with a history. A group's title, and who may delete in it, come from its cache
   *     of groups, which storage in memory lacks.
   */
  public static ChatExport of(ChatStorage storage, Recipient chat) {
    return new ChatExport(storage, chat);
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
    out.write(json.head(chat.chat(history.user()), facts, title(), history.nowMs()));
    long count = writeLines(out, ",", json::message);
    out.write(json.end());
    return count;
  }

  private String title() {
    return facts.group() == null ? "" : facts.group().group().title();
  }

  private long writeLines(Writer out, String separator, Function<Line, String> format)
      throws IOException {
    long count = 0;
    for (List<Kept> part : history.whole().lasting(chat.chat(history.user()))) {
      for (Line line : lines(storage.withoutDeleted(chat, part))) {
        out.write((count++ == 0 ? "" : separator) + "\n" + format.apply(line));
      }
    }
    out.write('\n');
    return count;
  }

  private List<Line> lines(List<Kept> part) {
    ChangeIndex changes = new ChangeIndex();
    part.stream().filter(Kept::isChange).forEach(changes::add);
    return part.stream()
        .map(Kept::posted)
        .filter(one -> one.content() instanceof Content.Text)
        .filter(one -> facts.peer() != null || !blocking.hides(one.author()))
        .map(
            one ->
                new Line(
                    one, MessageView.of(one, changes.posted(one.id()), facts, history.nowMs())))
        .toList();
  }
}
