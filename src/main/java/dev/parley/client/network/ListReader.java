package dev.parley.client.network;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.groups.History;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads the node's lists of links, members and groups. Only [#rosterOps] needs a group's ops.
final class ListReader {

  private static final int PAGE = 500;

  /// Bounds the pagination, since a malicious node could return pages forever.
  private static final int MAX_PAGES = 400;

  /// Limits the groups in a purge, since each op lists only 18 chats and stays in the roster
  /// permanently.
  private static final int MAX_UNUSED_GROUPS = 9_000;

  private record Page<T>(List<T> items, @Nullable String next) {}

  private final ParleyClientImpl client;

  ListReader(ParleyClientImpl client) {
    this.client = client;
  }

  /// Fetches the node's private network; empty at a local or open node.
  Optional<Network> network() {
    try {
      return Optional.of(get("/network", NetworkResponses::network));
    } catch (ApiException e) {
      if (e.code().equals("not_found")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  Network requireNetwork() {
    return network().orElseThrow(NotPrivateException::new);
  }

  /// The ops that make the user an admin or a member.
  List<Hash> ownAdds(Hash chat) {
    return invitations(chat, 1, null, json -> JsonFields.hashes(json, "own_adds"));
  }

  List<Link> links(Hash chat, Predicate<Link> wanted) {
    return all(after -> invitations(chat, PAGE, after, json -> links(json, chat)), wanted);
  }

  private static Page<Link> links(JsonObject json, Hash chat) {
    return new Page<>(
        JsonFields.objects(json, "invitations").stream()
            .map(item -> NetworkResponses.link(item, chat))
            .toList(),
        json.getString("next"));
  }

  private <T> T invitations(
      Hash chat, int limit, @Nullable String after, Function<JsonObject, T> parser) {
    return get("/groups/" + chat + "/invitations" + SignedRequests.page(limit, after), parser);
  }

  List<Member> members(Hash chat, Predicate<Member> wanted) {
    return all(
        after -> {
          MemberPage page = await(client.groups().members(chat, PAGE, after));
          return new Page<>(page.members(), page.next());
        },
        wanted);
  }

  /// Returns the candidates who are members. The member list is ordered by address, so each request
  /// seeks to the next candidate, and a large group costs at most one request per candidate.
  Set<Address> membersAmong(Hash chat, Collection<Address> candidates) {
    Set<Address> found = new HashSet<>();
    for (NavigableSet<Address> left = new TreeSet<>(candidates); !left.isEmpty(); ) {
      int limit = left.size() == 1 ? 1 : PAGE;
      MemberPage page = await(client.groups().members(chat, limit, cursorBefore(left.first())));
      List<Address> listed = page.members().stream().map(Member::address).toList();
      listed.stream().filter(left::contains).forEach(found::add);
      Address reached =
          page.next() == null
              ? left.last()
              : listed.stream().reduce(left.first(), (a, b) -> a.compareTo(b) < 0 ? b : a);
      left.headSet(reached, true).clear();
    }
    return found;
  }

  /// Returns the signer of the add that grants a user's current role; empty if the user has no
  /// role.
  Optional<Address> addedBy(Hash chat, Address user) {
    return await(client.groups().members(chat, 1, cursorBefore(user))).members().stream()
        .filter(member -> member.address().equals(user))
        .map(Member::addedBy)
        .findAny();
  }

  private static @Nullable String cursorBefore(Address address) {
    BigInteger number = new BigInteger(address.toString().substring(2), 16);
    return number.signum() == 0
        ? null
        : String.format(Locale.ROOT, "0x%040x", number.subtract(BigInteger.ONE));
  }

  /// The groups that these keys have created and that nobody else uses, up to a limit.
  List<Hash> unusedGroups(List<Address> creators) {
    List<Hash> found = new ArrayList<>();
    for (Address creator : creators) {
      forEachPage(after -> unusedGroups(creator, after, found.size()), found::addAll);
    }
    return found;
  }

  private Page<Hash> unusedGroups(Address creator, String after, int found) {
    if (found >= MAX_UNUSED_GROUPS) {
      return new Page<>(List.of(), null);
    }
    String page = SignedRequests.page(Math.min(PAGE, MAX_UNUSED_GROUPS - found), after);
    return get(
        "/network/unused-groups/" + creator + page,
        json -> new Page<>(NetworkResponses.groupsOf(json, creator), json.getString("next")));
  }

  /// The verified leaves of the roster that name a successor.
  List<MemberOp> successors(Hash network) {
    // Requests smaller pages, since each key has up to two such leaves.
    return all(
        after ->
            get(
                "/network/successors" + SignedRequests.page(PAGE / 2, after),
                json -> new Page<>(ResponseReader.plainOps(json, network), json.getString("next"))),
        op -> GroupOp.of(op).isLockOut());
  }

  /// Downloads the verified ops of the roster, including the leaves that name a successor.
  List<MemberOp> rosterOps(Hash network) {
    return await(client.groups().history(network, History.NONE))
        .with(successors(network))
        .requireComplete()
        .ops();
  }

  /// Fetches the network's listed groups; empty at a node that is not private.
  List<GroupListing> listedGroups() {
    try {
      return all(
          after ->
              get("/network/groups" + SignedRequests.page(PAGE, after), ListReader::listedGroups),
          _ -> true);
    } catch (ApiException e) {
      if (e.code().equals("not_found")) {
        return List.of();
      }
      throw e;
    }
  }

  private static Page<GroupListing> listedGroups(JsonObject json) {
    return new Page<>(
        JsonFields.objects(json, "groups").stream().map(NetworkResponses::listedGroup).toList(),
        json.getString("next"));
  }

  Set<Hash> listedIds() {
    return listedGroups().stream().map(GroupListing::chat).collect(Collectors.toSet());
  }

  List<Conversation> groups() {
    return all(
        after -> {
          ConversationPage page = await(client.conversations(PAGE, after));
          return new Page<>(page.conversations(), page.next());
        },
        chat -> chat.kind() != ChatKind.DM);
  }

  private <T> T get(String path, Function<JsonObject, T> parser) {
    return await(client.requests().get(path, parser));
  }

  private static <T> List<T> all(Function<String, Page<T>> read, Predicate<T> wanted) {
    List<T> found = new ArrayList<>();
    forEachPage(read, items -> items.stream().filter(wanted).forEach(found::add));
    return found;
  }

  private static <T> void forEachPage(Function<String, Page<T>> read, Consumer<List<T>> use) {
    String after = null;
    for (int pages = 1; ; pages++) {
      Page<T> page = read.apply(after);
      if (page.items().size() > PAGE || page.next() != null && pages == MAX_PAGES) {
        throw new UntrustedResponseException("its list is too long");
      }
      use.accept(page.items());
      if (page.next() == null) {
        return;
      }
      after = URLEncoder.encode(page.next(), StandardCharsets.UTF_8);
    }
  }
}
