package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The display names of users and conversations. */
public final class Names {

  private static final int MAX_NAMES = 10_000;
  private static final int TAIL_DIGITS = 4;
  private static final String YOU = "You";

  /** The title of the user's own dialog. */
  public static final String NOTES = "Note to self";

  /** Follows the name of a bot. */
  public static final String BOT = " (bot)";

  private final Address self;
  private final UnaryOperator<String> escape;
  private final Predicate<Address> isBlocked;

  /** The names that users have chosen; empty for a user without one that may be shown. */
  private final Map<Address, String> known = new BoundedMap<>(MAX_NAMES);

  private final Set<Address> bots = Collections.newSetFromMap(new BoundedMap<>(MAX_NAMES));

  private Map<Address, String> nicknames = Map.of();

  /** The end of the address of each user whose name looks like another user's name. */
  private Map<Address, String> tails = Map.of();

  Names(Address self, UnaryOperator<String> escape, Predicate<Address> isBlocked) {
    this.self = self;
    this.escape = escape;
    this.isBlocked = isBlocked;
  }

  boolean isAsked(Address user) {
    return known.containsKey(user);
  }

  /** Whether a user was asked for, and had no name that may be shown. */
  boolean isMissing(Address user) {
    return "".equals(known.get(user));
  }

  /** The name that a user has chosen, without additions; empty if none may be shown. */
  String chosen(Address user) {
    return isBlocked.test(user) ? "" : known.getOrDefault(user, "");
  }

  void learn(Collection<Address> asked, Map<Address, String> found) {
    learn(asked, found, Set.of());
  }

  void learn(Collection<Address> asked, Map<Address, String> found, Set<Address> foundBots) {
    for (Address user : asked) {
      String name = escape.apply(found.getOrDefault(user, ""));
      known.put(user, isMisleading(name) ? "" : name);
      bots.remove(user);
    }
    bots.addAll(foundBots);
    findTails();
  }

  void setNicknames(Map<Address, String> all) {
    nicknames = new HashMap<>(all);
    nicknames.replaceAll((user, name) -> escape.apply(name));
    findTails();
  }

  /** A stranger may imitate a nickname too. */
  private void findTails() {
    tails =
        Stream.concat(known.entrySet().stream(), nicknames.entrySet().stream())
            .filter(named -> !named.getValue().isEmpty())
            .collect(
                Collectors.groupingBy(
                    named -> Lookalike.of(named.getValue()),
                    Collectors.mapping(Map.Entry::getKey, Collectors.toSet())))
            .values()
            .stream()
            .filter(alike -> alike.size() > 1)
            .flatMap(alike -> distinctTails(alike).entrySet().stream())
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey,
                    Map.Entry::getValue,
                    (one, other) -> one.length() > other.length() ? one : other));
  }

  /** Whether a name is invisible, or could be taken for something that this class says itself. */
  private static boolean isMisleading(String name) {
    return Lookalike.of(name).isEmpty()
        || Lookalike.imitates(name, YOU)
        || Lookalike.imitates(name, NOTES)
        || Lookalike.imitatesAddress(name)
        || imitatesBot(name);
  }

  /** Whether a chosen name contains what looks like the mark of a bot. */
  public static boolean imitatesBot(String name) {
    return Lookalike.imitatesBotMark(name);
  }

  /** As many last digits as it takes to tell the users apart: an impostor can choose a few. */
  private static Map<Address, String> distinctTails(Set<Address> users) {
    for (int digits = TAIL_DIGITS; ; digits++) {
      Map<Address, String> ends = new HashMap<>();
      for (Address user : users) {
        ends.put(user, end(user.toString(), digits));
      }
      if (Set.copyOf(ends.values()).size() == users.size()) {
        return ends;
      }
    }
  }

  /** The digits that tell a user from others whose names look alike; null if there are none. */
  String tail(Address user) {
    return tails.get(user);
  }

  void forget(Address user) {
    known.remove(user);
  }

  /**
   * Returns "You", the user's nickname or name, or a shortened address. If names look alike, the
   * end of the address is appended, and a bot is marked. A blocked user, and one whose name
   * imitates "You", an address or that mark, is shown by the address.
   */
  public String of(Address user) {
    return isBlocked.test(user) ? shortened(user.toString()) : evenIfBlocked(user);
  }

  /** The same with the name of a blocked user, for the list in which one looks for that user. */
  public String evenIfBlocked(Address user) {
    String shown = shown(user, nicknames.getOrDefault(user, known.getOrDefault(user, "")));
    return bots.contains(user) && !user.equals(self) ? shown + BOT : shown;
  }

  /** Whether somebody has typed a name that is shown, with or without the mark of a bot. */
  public static boolean matches(String shown, String typed) {
    return shown.equalsIgnoreCase(typed) || shown.equalsIgnoreCase(typed + BOT);
  }

  /** Like {@link #of}, for text that others will read: without a nickname or the mark of a bot. */
  public String withoutNickname(Address user) {
    return shown(user, chosen(user));
  }

  private String shown(Address user, String name) {
    if (user.equals(self)) {
      return YOU;
    }
    String address = user.toString();

    if (name.isEmpty()) {
      return shortened(address);
    }
    return tails.containsKey(user) ? name + " …" + tails.get(user) : name;
  }

  public String of(Chat chat) {
    if (chat.recipient instanceof Recipient.Peer peer) {
      return peer.address().equals(self) ? NOTES : of(peer.address());
    }
    String title = escape.apply(chat.title);
    if (chat.title.isBlank() || Lookalike.of(title).isEmpty() || Lookalike.imitates(title, NOTES)) {
      return shortened(chat.recipient.toString());
    }
    return (chat.isChannel() ? "# " : "") + title;
  }

  /** The beginning and the end of an address or a chat id. */
  public static String shortened(String id) {
    return id.substring(0, 8) + '…' + end(id, TAIL_DIGITS);
  }

  private static String end(String id, int digits) {
    return id.substring(id.length() - digits);
  }
}
