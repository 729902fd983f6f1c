package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.GroupOpsPage;
import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.MembersPage.Member;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Candidate;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import java.util.List;
import java.util.stream.Stream;

/// Reads members and ops of groups and channels, and lets members leave.
public final class GroupsApi {

  private final ReaderClient reader;
  private final RecordSubmitter writes;
  private final GroupKindCache kinds;

  public GroupsApi(ReaderClient reader, RecordSubmitter writes, GroupKindCache kinds) {
    this.reader = reader;
    this.writes = writes;
    this.kinds = kinds;
  }

  public void addTo(Handlers handlers) {
    handlers.onRecord(Endpoint.LEAVE, this::leave);
    handlers.onRequest(Endpoint.MEMBERS, this::members);
    handlers.onRequest(Endpoint.READ_OPS, this::ops);
  }

  private Stream<Candidate> leave(HttpCall request, Signed signed) {
    Hash chat = request.chatParameter();
    List<Hash> prev = opIds(request.query(), "prev");
    return kinds.candidates(
        chat,
        SubmittedOpJson.GROUP_KINDS,
        kind -> removal(chat, kind, prev, signed),
        (call, op) ->
            writes.submit(
                call,
                op,
                (json, outcome) ->
                    json.field("op_id", op.key()).name("hlc").decimal(outcome.hlc())));
  }

  static List<Hash> opIds(QueryParameters query, String name) {
    String text = query.text(name);
    try {
      return text == null ? List.of() : Stream.of(text.split(",", -1)).map(Hash::parse).toList();
    } catch (MalformedException malformed) {
      throw HttpError.invalid(name, "must be op ids with commas between them");
    }
  }

  static MemberOp removal(Hash chat, ChatKind kind, List<Hash> prev, Signed byWhomLeaves) {
    try {
      return MemberOp.of(
          chat,
          byWhomLeaves.author(),
          OpType.REMOVE,
          Role.MEMBER,
          kind,
          Bytes.EMPTY,
          "",
          prev,
          byWhomLeaves);
    } catch (MalformedException malformed) {
      throw HttpError.invalid(malformed);
    }
  }

  private void members(AuthenticatedCall call) {
    Hash chat = call.chatParameter();
    QueryParameters query = call.query();
    Address user = call.user();
    call.then(
        reader.ask(new Query.Members(user, chat, query.limit(), query.address("after"))),
        page -> call.answer(200, json(chat, page)));
  }

  private void ops(AuthenticatedCall call) {
    Hash chat = call.chatParameter();
    QueryParameters query = call.query();
    Address user = call.user();
    Bytes after = query.cursor("after", GroupOpsPage.PART_BYTES, GroupOpsPage.MAX_PARTS);
    List<Hash> ids = opIds(query, "ancestors_of");
    call.then(
        ids.isEmpty()
            ? reader.ask(new Query.GroupOps(user, chat, query.limit(), after))
            : reader.ask(new Query.Ancestors(user, chat, query.limit(), ids)),
        page -> call.answer(200, json(page)));
  }

  private static JsonWriter json(Hash chat, MembersPage page) {
    JsonWriter json = new JsonWriter(512 + 256 * page.members().size());
    json.object().field("chat_id", chat).field("kind", page.kind().toString());
    json.field("title", page.title());
    json.hashes("heads", page.heads());
    json.name("members").array();
    page.members().forEach(member -> writeMember(json, member));
    json.endArray().name("next");
    return (page.next() == null ? json.nullValue() : json.address(page.next())).end();
  }

  private static void writeMember(JsonWriter json, Member member) {
    json.object().field("address", member.address()).field("role", member.role().toString());
    if (member.rank() > 0) {
      json.name("rank").number(member.rank());
    }
    json.field("added_by", requireNonNull(member.by()));
    if (member.inviter() != null) {
      json.field("inviter", member.inviter());
    }
    json.name("since").decimal(member.since());
    json.field("since_ts", Hlc.physicalMs(member.since()));
    ApiJson.writePosition(json, "read", member.read());
    json.end();
  }

  private static JsonWriter json(GroupOpsPage page) {
    JsonWriter json = new JsonWriter(512 + 1_024 * page.ops().size()).object();
    json.hashes("heads", page.heads());
    json.name("ops").array();
    page.ops().forEach(op -> ApiJson.writeOp(json, op));
    String cursor = page.cursor().toHex();
    json.endArray().field("cursor", cursor);
    return (page.hasMore() ? json.field("next", cursor) : json.name("next").nullValue()).end();
  }
}
