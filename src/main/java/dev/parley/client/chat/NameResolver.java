package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.AMBIGUOUS_NAME;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.content.Homoglyphs;
import dev.parley.client.http.Retries;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.membership.GroupState;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the user or group that a name refers to. The methods block, and throw [RefusedException]
/// unless there is exactly one.
///
/// Anybody can take any name. Therefore message requests from strangers are not candidates, names
/// that look alike are ambiguous, and an address or a chat id is never treated as a name.
public final class NameResolver {

  private static final Pattern ID = Pattern.compile("0x\\p{XDigit}{8,}|\\p{XDigit}{40,}");
  private static final int MAX_LISTED_MATCHES = 10;

  private record Candidate(Recipient recipient, String name) {}

  private final ChatClientImpl client;

  public NameResolver(ChatClientImpl client) {
    this.client = client;
  }

  /// See [ChatClient#findChat].
  public Recipient chat(String name) {
    if (name.equalsIgnoreCase(Names.NOTES)) {
      return new Recipient.Peer(client.address());
    }
    return resolve(
        name,
        "person or group",
        () -> {
          List<Conversation> chats = chats();
          return Stream.concat(groupsAmong(chats), namesOf(knownUsers(chats)));
        });
  }

  /// Finds one of the user's groups.
  public Hash group(String title) {
    if (resolve(title, "group", () -> groupsAmong(chats())) instanceof Recipient.Group group) {
      return group.chat();
    }
    throw new MalformedException(title + " is a person, not a group");
  }

  /// Finds a contact, a member of one of the user's groups, or a person in the private network.
  public Address user(String name) {
    return user(name, () -> knownUsers(chats()));
  }

  /// Finds a user among some candidates, which are not needed if the name is an address.
  public Address user(String name, Supplier<Collection<Address>> candidates) {
    if (resolve(name, "person", () -> namesOf(candidates.get())) instanceof Recipient.Peer peer) {
      return peer.address();
    }
    throw new MalformedException(name + " is a group, not a person");
  }

  private static Recipient resolve(
      String name, String noun, Supplier<Stream<Candidate>> candidates) {
    if (ID.matcher(name).matches()) {
      return Recipient.parse(name);
    } else if (name.isBlank()) {
      throw new MalformedException("name a " + noun);
    }
    String skeleton = Homoglyphs.of(name);
    List<Candidate> similar =
        candidates.get().filter(one -> Homoglyphs.of(one.name).equals(skeleton)).toList();
    List<Recipient> matches = similar.stream().map(Candidate::recipient).distinct().toList();
    if (matches.size() > 1) {
      String ids =
          matches.stream()
              .limit(MAX_LISTED_MATCHES)
              .map(Recipient::toString)
              .collect(Collectors.joining(", "));
      throw new RefusedException(
          AMBIGUOUS_NAME,
          String.format(Locale.ROOT, "the name \"%s\" is ambiguous; use one of: %s", name, ids));
    } else if (similar.stream().noneMatch(one -> one.name.equalsIgnoreCase(name))) {
      throw new RefusedException(
          NOT_FOUND,
          String.format(
              Locale.ROOT,
              "found no %s named \"%s\"; give the whole name, or the address or chat id",
              noun,
              name));
    }
    return matches.getFirst();
  }

  /// Returns the user's conversations without the message requests of strangers.
  private List<Conversation> chats() {
    Conversations lists = new Conversations(client.reader());
    List<Conversation> requests =
        lists.list(InboxFilter.REQUESTS, ChatReader.MAX_PAGE, null).page().conversations();
    Set<Recipient> fromMembers =
        await(
            client
                .fromCoMembers(requests.stream().map(Conversation::recipient).toList())
                .recover(ifUnserved(Set.of())));
    return Stream.concat(
            lists
                .list(InboxFilter.ACCEPTED, Conversations.MAX_CHATS, null)
                .page()
                .conversations()
                .stream(),
            requests.stream().filter(chat -> fromMembers.contains(chat.recipient())))
        .toList();
  }

  private static Stream<Candidate> groupsAmong(List<Conversation> chats) {
    return chats.stream()
        .filter(chat -> chat.peer() == null)
        .map(chat -> new Candidate(chat.recipient(), chat.title()));
  }

  private Set<Address> knownUsers(List<Conversation> chats) {
    Set<Address> users = new HashSet<>(Set.of(client.address()));
    chats.stream().flatMap(this::writersIn).forEach(users::add);
    users.addAll(await(client.network().people().recover(ifUnserved(List.of()))));
    // An old key stays a candidate until the user accepts its successor, so that a name never
    // silently resolves to another key.
    users.removeAll(client.reader().dialogs.accepted().keySet());
    return users;
  }

  private Stream<Address> writersIn(Conversation chat) {
    if (chat.peer() != null) {
      return Stream.of(chat.peer());
    }
    GroupState state = client.encrypted().knownGroupState(chat.chat());
    return state == null
        ? Stream.empty()
        : state.users().keySet().stream()
            .filter(user -> state.requireGroup().mayWrite(state.membership(user).role()));
  }

  /// Looks up the names of users. Bypasses the cache while a node is reachable, since a missing
  /// name could hide an ambiguity.
  private Stream<Candidate> namesOf(Collection<Address> users) {
    Map<Address, String> cached = await(client.encrypted().names(users));
    Map<Address, String> names = await(client.network().names(users).recover(ifUnserved(cached)));
    Map<Address, String> nicknames = client.storage().shared().read().nicknames();
    nicknames.keySet().retainAll(users);
    Set<Address> bots = await(client.encrypted().knownBots(users));
    return Stream.concat(names.entrySet().stream(), nicknames.entrySet().stream())
        .flatMap(named ->
            labels(named.getValue(), bots.contains(named.getKey()))
                .map(label -> new Candidate(new Recipient.Peer(named.getKey()), label)));
  }

  /// Returns the labels that match a user. A bot also matches with its "(bot)" suffix, so that
  /// nobody can impersonate it by that name.
  private static Stream<String> labels(String name, boolean isBot) {
    return isBot ? Stream.of(name, name + Names.BOT) : Stream.of(name);
  }

  /// Recovers with a fallback, so that local data stays readable offline and after removal from the
  /// network.
  private static <T> Function<Throwable, Future<T>> ifUnserved(T fallback) {
    return failure ->
        Retries.isTemporary(failure) || ApiException.hasCode(failure, "not_invited")
            ? Future.succeededFuture(fallback)
            : Future.failedFuture(failure);
  }
}
