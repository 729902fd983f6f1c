package dev.parley.node.http.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.ListedGroup;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.http.api.GroupOpsApi;
import dev.parley.node.http.api.OpResult;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists, creates and joins listed groups. The node signs these ops for its client, and the writer
/// decides whether they are allowed. Confined to one event loop.
public final class ListedGroupsApi {

  private final ReaderClient reader;
  private final GroupOpsApi ops;
  private final @Nullable SigningKey key;
  private final ListedGroupOps signer;
  private final InstantSource clock;

  public ListedGroupsApi(
      ReaderClient reader,
      GroupOpsApi ops,
      @Nullable SigningKey key,
      NodeId id,
      InstantSource clock) {
    this.reader = reader;
    this.ops = ops;
    this.key = key;
    this.signer = new ListedGroupOps(id);
    this.clock = clock;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.LISTED_GROUPS, this::list);
    handlers.onRequest(Endpoint.CREATE_LISTED, this::create);
    handlers.onRequest(Endpoint.JOIN_LISTED, this::join);
  }

  private void list(AuthenticatedCall call) {
    QueryParameters query = call.query();
    Bytes after = query.cursor("after", Hash.LENGTH);
    Query.ListedGroups asked =
        new Query.ListedGroups(
            call.user(), query.limit(), after == null ? null : Hash.of(after.view()));
    call.then(
        reader.ask(asked),
        page -> {
          JsonWriter json = new JsonWriter(64 + 320 * page.groups().size()).object();
          json.name("groups").array();
          page.groups().forEach(group -> write(json, group));
          json.endArray().name("next");
          call.answer(200, (page.next() == null ? json.nullValue() : json.hex(page.next())).end());
        });
  }

  private static JsonWriter write(JsonWriter json, ListedGroup group) {
    json.object().field("chat_id", group.chat()).field("kind", group.kind().toString());
    json.field("title", group.title()).field("members", group.members());
    json.field("admins", group.admins()).field("node", group.node()).name("creator");
    if (group.creator() == null) {
      json.nullValue();
    } else {
      json.address(group.creator());
    }
    return json.field("everyone", group.forEveryone())
        .field("was_member", group.wasMember())
        .field("state", group.state().toString())
        .end();
  }

  /// Creates a listed group. Idempotent: a retry finds the group of the first request.
  private void create(AuthenticatedCall call) {
    call.validateQuery();
    List<MemberOp> chain = chainFor(call);
    Query.ListedGroupOf created = new Query.ListedGroupOf(call.user(), chain.getFirst().chat());
    call.then(
        reader.listedGroup(created),
        known -> {
          if (known == null) {
            store(
                call,
                chain,
                () -> call.then(reader.listedGroup(created), made -> answer(call, made)));
          } else {
            answer(call, known);
          }
        });
  }

  private static void answer(AuthenticatedCall call, ListedGroup group) {
    call.answer(200, write(new JsonWriter(384), existing(group)));
  }

  /// Reads `{kind, nonce, title, terms?}`.
  private List<MemberOp> chainFor(AuthenticatedCall call) {
    ChatKind kind = null;
    Bytes nonce = null;
    String title = null;
    Terms terms = Terms.NONE;
    try (JsonReader in = JsonReader.open(call.body(), HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "kind" -> kind = in.oneOf(List.of(ChatKind.GROUP, ChatKind.CHANNEL));
          case "nonce" -> nonce = SubmittedOpJson.readNonce(in);
          case "title" -> title = in.string();
          case "terms" -> terms = SubmittedOpJson.readTerms(in);
          default -> throw in.unknown();
        }
      }
      ListedGroupOps.Draft draft =
          new ListedGroupOps.Draft(
              in.required(kind, "kind"),
              in.required(nonce, "nonce"),
              in.required(title, "title"),
              terms);
      return signer.create(requireNonNull(key), draft, call.user(), clock.millis());
    } catch (MalformedException malformed) {
      throw HttpError.invalid(malformed);
    }
  }

  /// Submits the ops in one turn, so that the writer gets them together and in order.
  private void store(AuthenticatedCall call, List<MemberOp> chain, Runnable next) {
    call.then(
        Future.all(chain.stream().map(op -> ops.submit(call, op)).toList()),
        all -> {
          for (OpResult result : all.<OpResult>list()) {
            if (result.error() != null) {
              throw result.error();
            }
          }
          next.run();
        });
  }

  private void join(AuthenticatedCall call) {
    call.validateWaitParameter();
    Address caller = call.user();
    Address user = userToJoin(call);
    Query.ListedGroupOf asked = new Query.ListedGroupOf(user, call.chatParameter());
    if (user.equals(caller)) {
      call.then(reader.listedGroup(asked), group -> join(call, existing(group), user));
      return;
    }
    call.then(
        reader.rosterStatuses(List.of(caller)),
        statuses -> {
          if (statuses.getFirst() != RosterStatus.ADMIN) {
            throw HttpError.because(
                ErrorCode.NOT_ADMIN, "only an admin of the network may join another user");
          }
          call.then(
              reader.listedGroup(asked), group -> join(call, requireDue(existing(group)), user));
        });
  }

  /// Reads `{user?}`, which defaults to the caller.
  private static Address userToJoin(AuthenticatedCall call) {
    Address user = call.user();
    try (JsonReader in = JsonReader.open(call.body(), HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        if (!field.equals("user")) {
          throw in.unknown();
        }
        user = in.parsed(Address::parse);
      }
    }
    return user;
  }

  /// Limits an admin to the joins that the user's own client would make unasked. A retry finds the
  /// user a member.
  private static ListedGroup requireDue(ListedGroup group) {
    if (group.state() != ListedGroup.State.DUE && group.state() != ListedGroup.State.MEMBER) {
      throw HttpError.invalid("user", "is not due to join this group");
    }
    return group;
  }

  private void join(AuthenticatedCall call, ListedGroup group, Address user) {
    if (group.link() == null) {
      LinkRefusal.REVOKED.refuse(call);
      return;
    }
    MemberOp join = signer.join(group.chat(), group.kind(), group.link(), user, clock.millis());
    call.then(
        ops.submit(call, join),
        result -> {
          LinkRefusal reason =
              result.outcome() == null ? null : LinkRefusal.of(result.outcome().refusal());
          if (reason != null) {
            reason.refuse(call);
          } else if (result.error() != null) {
            throw result.error();
          } else {
            ops.answer(call, List.of(result));
          }
        });
  }

  private static ListedGroup existing(@Nullable ListedGroup group) {
    if (group == null) {
      throw HttpError.because(ErrorCode.NOT_FOUND, "there is no such listed group");
    }
    return group;
  }
}
