package dev.parley.client.chat;

import static dev.parley.Wait.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.e2ee.TestSealer;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.TestStorage;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Measures the client's CPU time for opening an encrypted dialog of 10 000 texts, with and without
/// 5 000 changes among them. Its argument is an empty directory.
public final class OpenChatBenchmark {

  private static final int TEXTS = 10_000;
  private static final int ROUNDS = 41;

  private OpenChatBenchmark() {}

  /// A dialog, and the user who reads it.
  private record Dialog(ChatUsers chatters, User reader, Recipient with) {

    /// A new client, as after a start. It blocks, so all its work is on this thread.
    ChatClient start(User user, ChatStorage storage) {
      return ChatClient.of(
          ParleyClient.blocking(ClientOptions.of(chatters.node.url(), user.key)), storage);
    }

    void write(User author, boolean withChanges) {
      author.says(reader.dialog, "The end.");
      UnaryOperator<Draft> seal =
          TestSealer.toPeer(author.address, author.storage.keys(), reader.address);
      RequestSigner signer =
          new RequestSigner(author.key, SigningString.PLAIN, chatters.node.peerId());
      List<Message> records = new ArrayList<>();
      long start = System.currentTimeMillis() - 1_000L * (TEXTS + 60);
      Content.Previous previous = null;
      for (int i = 0; i < TEXTS; i++) {
        long ts = start + 1_000L * i;
        Content text =
            Content.Text.of("This is message " + i + " of a long chat.").withPrevious(previous);
        Message record = sign(signer, seal.apply(text.toDraft()), ts);
        records.add(record);
        previous = new Content.Previous(record.key(), ts);
        if (withChanges && i % 2 == 0) {
          records.add(sign(signer, seal.apply(change(i / 2 % 10, record.key()).toDraft()), ts + 1));
        }
      }
      chatters.node.receive(records);
    }

    private Message sign(RequestSigner signer, Draft draft, long ts) {
      return signer
          .record(
              ts,
              signed ->
                  Message.dialog(
                      reader.address, draft.type(), draft.text(), draft.control(), signed))
          .withHlc(Hlc.of(ts, 0));
    }

    /// Returns the milliseconds of CPU time.
    double read(ChatStorage storage, int limit, boolean allPages) {
      long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      ChatClient client = start(reader, storage);
      for (MessageFilter filter = MessageFilter.latest(limit); filter != null; ) {
        String next = await(client.messages(with, filter)).page().next();
        filter = next == null || !allPages ? null : filter.next(next);
      }
      return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e6;
    }
  }

  /// Of ten changes, seven are reactions, two are edits and one is a delete.
  private static Content change(int number, Hash target) {
    if (number == 0) {
      return new Content.Delete(List.of(target));
    }
    return number < 3
        ? Content.Edit.of(target, "This message was edited.", Markup.NONE)
        : Content.Reaction.of(target, "👍");
  }

  public static void main(String[] args) {
    try (ChatUsers chatters = new ChatUsers(Path.of(args[0]))) {
      List<Dialog> dialogs = new ArrayList<>();
      for (boolean withChanges : new boolean[] {false, true}) {
        User author = chatters.user();
        Dialog dialog = new Dialog(chatters, chatters.user(), author.dialog);
        dialog.write(author, withChanges);
        dialogs.add(dialog);
      }
      compare(
          "all pages into an empty history",
          dialogs,
          1,
          one -> one.read(one.reader.storage, 500, true));
      compare(
          "newest 100, with the history",
          dialogs,
          ROUNDS,
          one -> one.read(one.reader.storage, 100, false));
      compare(
          "newest 100, into an empty history",
          dialogs,
          ROUNDS,
          one -> one.read(TestStorage.withKeys(one.reader.storage.keys()), 100, false));
    }
  }

  private static void compare(
      String what, List<Dialog> dialogs, int rounds, Function<Dialog, Double> read) {
    double[] plain = new double[rounds];
    double[] changed = new double[rounds];
    for (int i = 0; i < rounds; i++) {
      plain[i] = read.apply(dialogs.get(0));
      changed[i] = read.apply(dialogs.get(1));
    }
    Arrays.sort(plain);
    Arrays.sort(changed);
    System.out.printf(
        Locale.ROOT,
        "%s: %.1f ms, with changes %.1f ms, ratio %.2f%n",
        what,
        plain[rounds / 2],
        changed[rounds / 2],
        changed[rounds / 2] / plain[rounds / 2]);
  }
}
