package dev.parley.client.network;

import dev.parley.client.AnswerReader;
import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.ParleyClient;
import dev.parley.client.RecordJson;
import dev.parley.client.SignedRequests;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupOp;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads the node's lists of links, members and groups. They need none of a group's ops. */
final class Lists {

  private static final int PAGE = 500;

  /** A hostile node could send pages forever. */
  private static final int MAX_PAGES = 400;

  /** An op names 18 chats, and stays in the roster for good. */
  private static final int MAX_UNUSED_GROUPS = 9_000;

  private record Page<T>(List<T> items, String next) {}

  private final ParleyClient client;

  Lists(ParleyClient client) {
    this.client = client;
  }

  /** Empty at a node that is not private. */
  Future<Optional<Network>> network() {
    return client
        .requests()
        .get("/network", json -> Optional.of(NetworkAnswers.network(json)))
        .recover(
            failure ->
                failure instanceof ApiException refusal && refusal.code().equals("not_found")
                    ? Future.succeededFuture(Optional.empty())
                    : Future.failedFuture(failure));
  }

  Future<Network> requireNetwork() {
    return network().map(network -> network.orElseThrow(NotPrivateException::new));
  }

  /** The ops that make the user an admin or a member. */
  Future<List<Hash>> ownAdds(Hash chat) {
    return invitations(chat, 1, null, json -> RecordJson.hashes(json, "own_adds"));
  }

  Future<List<Link>> links(Hash chat, Predicate<Link> wanted) {
    return all(after -> invitations(chat, PAGE, after, json -> links(json, chat)), wanted);
  }

  private static Page<Link> links(JsonObject json, Hash chat) {
    return new Page<>(
        AnswerReader.objects(json, "invitations").stream()
            .map(item -> NetworkAnswers.link(item, chat))
            .toList(),
        json.getString("next"));
  }

  private <T> Future<T> invitations(
      Hash chat, int limit, String after, Function<JsonObject, T> parser) {
    return client
        .requests()
        .get("/groups/" + chat + "/invitations" + SignedRequests.page(limit, after), parser);
  }

  Future<List<Member>> members(Hash chat, Predicate<Member> wanted) {
    return all(
        after ->
            client
                .groups()
                .members(chat, PAGE, after)
                .map(page -> new Page<>(page.members(), page.next())),
        wanted);
  }

  /**
   * Those of the candidates who are members. The list is ordered by address, so each request starts
   * at the next candidate, and a large group costs at most one request for each of them.
   */
  Future<Set<Address>> membersAmong(Hash chat, NavigableSet<Address> candidates) {
    if (candidates.isEmpty()) {
      return Future.succeededFuture(new HashSet<>());
    }
    Address first = candidates.first();
    return client
        .groups()
        .members(chat, candidates.size() == 1 ? 1 : PAGE, cursorBefore(first))
        .compose(
            page -> {
              List<Address> listed = page.members().stream().map(Member::address).toList();
              Address reached =
                  page.next() == null
                      ? candidates.last()
                      : listed.stream().reduce(first, (a, b) -> a.compareTo(b) < 0 ? b : a);
              return membersAmong(chat, new TreeSet<>(candidates.tailSet(reached, false)))
                  .map(
                      found -> {
                        listed.stream().filter(candidates::contains).forEach(found::add);
                        return found;
                      });
            });
  }

  /** Who has signed the add that gives a user the present role; empty if the user has none. */
  Future<Optional<Address>> addedBy(Hash chat, Address user) {
    return client
        .groups()
        .members(chat, 1, cursorBefore(user))
        .map(
            page ->
                page.members().stream()
                    .filter(member -> member.address().equals(user))
                    .map(Member::addedBy)
                    .findAny());
  }

  private static String cursorBefore(Address address) {
    BigInteger number = new BigInteger(address.toString().substring(2), 16);
    return number.signum() == 0 ? null : "0x%040x".formatted(number.subtract(BigInteger.ONE));
  }

  /** The groups that these keys have created and that nobody else uses, up to a limit. */
  Future<List<Hash>> unusedGroups(List<Address> creators) {
    List<Hash> found = new ArrayList<>();
    return forEach(
            creators,
            creator ->
                all(
                    after -> unusedGroups(creator, after, found.size()),
                    chat -> true,
                    found,
                    null,
                    MAX_PAGES))
        .map(found);
  }

  private Future<Page<Hash>> unusedGroups(Address creator, String after, int found) {
    if (found >= MAX_UNUSED_GROUPS) {
      return Future.succeededFuture(new Page<>(List.of(), null));
    }
    String page = SignedRequests.page(Math.min(PAGE, MAX_UNUSED_GROUPS - found), after);
    return client
        .requests()
        .get(
            "/network/unused-groups/" + creator + page,
            json -> new Page<>(NetworkAnswers.groupsOf(json, creator), json.getString("next")));
  }

  /** The verified leaves of the roster that name a successor. */
  Future<List<MemberOp>> successors(Hash network) {
    // A key has up to two.
    return all(
        after ->
            client
                .requests()
                .get(
                    "/network/successors" + SignedRequests.page(PAGE / 2, after),
                    json ->
                        new Page<>(AnswerReader.plainOps(json, network), json.getString("next"))),
        op -> GroupOp.of(op).successor() != null);
  }

  /** The user's groups and channels. */
  Future<List<Conversation>> groups() {
    return all(
        after ->
            client
                .conversations(PAGE, after)
                .map(page -> new Page<>(page.conversations(), page.next())),
        chat -> chat.kind() != ChatKind.DM);
  }

  private static <T> Future<List<T>> all(
      Function<String, Future<Page<T>>> read, Predicate<T> wanted) {
    return all(read, wanted, new ArrayList<>(), null, MAX_PAGES);
  }

  private static <T> Future<List<T>> all(
      Function<String, Future<Page<T>>> read,
      Predicate<T> wanted,
      List<T> found,
      String after,
      int pagesLeft) {
    return read.apply(after == null ? null : URLEncoder.encode(after, StandardCharsets.UTF_8))
        .compose(
            page -> {
              if (page.items().size() > PAGE || page.next() != null && pagesLeft == 1) {
                throw new UntrustedAnswerException("its list is too long");
              }
              page.items().stream().filter(wanted).forEach(found::add);
              return page.next() == null
                  ? Future.succeededFuture(found)
                  : all(read, wanted, found, page.next(), pagesLeft - 1);
            });
  }

  /** Runs a task for each item, one after the other, until one fails. */
  static <T> Future<Void> forEach(List<T> items, Function<T, Future<?>> task) {
    Future<Void> done = Future.succeededFuture();
    for (T item : items) {
      done = done.compose(before -> task.apply(item).mapEmpty());
    }
    return done;
  }
}
