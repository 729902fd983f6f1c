package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A typed search, such as "from:ada in:here tea".
 *
 * @param author null for everybody
 * @param chat null for all conversations
 */
public record SearchQuery(String words, Address author, Recipient chat) {

  private static final String FROM = "from:";
  private static final String IN = "in:";

  /** A name may be shortened, and is written without spaces. Throws {@link Malformed}. */
  static SearchQuery parse(String typed, ScreenModel model) {
    List<String> words = new ArrayList<>();
    Address author = null;
    Recipient chat = null;
    for (String word : typed.strip().split("\\s+")) {
      if (word.startsWith(FROM)) {
        author = author(word.substring(FROM.length()), model);
      } else if (word.startsWith(IN)) {
        chat = chat(word.substring(IN.length()), model);
      } else {
        words.add(word);
      }
    }
    return new SearchQuery(String.join(" ", words), author, chat);
  }

  boolean isEmpty() {
    return words.isEmpty() && author == null && chat == null;
  }

  private static Address author(String name, ScreenModel model) {
    if (name.equals("me")) {
      return model.self;
    } else if (name.matches("0x\\p{XDigit}{40}")) {
      return Address.parse(name);
    }
    return only(name, model.chats.sorted().stream().flatMap(SearchQuery::people), model.names::of);
  }

  private static Stream<Address> people(Chat chat) {
    return chat.recipient() instanceof Recipient.Peer peer
        ? Stream.of(peer.address())
        : Stream.concat(
            chat.members().keySet().stream(), chat.entries().stream().map(ChatMessage::author));
  }

  private static Recipient chat(String name, ScreenModel model) {
    Chat open = model.chats.open();
    Chat chat =
        name.equals("here") && open != null
            ? open
            : only(name, model.chats.sorted().stream(), model.names::of);
    return chat == null ? null : chat.recipient();
  }

  /** The one with this name, or else the one whose name begins so. Null while nothing is typed. */
  public static <T> T only(String typed, Stream<T> all, Function<T, String> name) {
    if (typed.isEmpty()) {
      return null;
    }
    String begin = fold(typed);
    List<T> found = all.distinct().filter(one -> fold(name.apply(one)).startsWith(begin)).toList();
    List<T> exact = found.stream().filter(one -> fold(name.apply(one)).equals(begin)).toList();
    List<T> best = exact.isEmpty() ? found : exact;
    if (best.size() != 1) {
      throw new Malformed(
          (best.isEmpty() ? "no name begins" : "several names begin") + " with " + typed);
    }
    return best.get(0);
  }

  private static String fold(String name) {
    return name.replaceAll("[ #…]", "").toLowerCase(Locale.ROOT);
  }
}
