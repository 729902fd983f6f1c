package dev.parley.cli.load;

import dev.parley.base.BaseUrl;
import dev.parley.cli.load.LoadChats.Membership;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;

/// Builds complete signed HTTP requests in advance, so that the load loop only has to write bytes.
final class RequestBytes {

  /// The headers that Chromium adds to each request of the web client, except `Accept-Encoding`.
  private static final String BROWSER_HEADERS =
      """
      Connection: keep-alive\r
      sec-ch-ua-platform: "Linux"\r
      User-Agent: Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/150.0.0.0 Safari/537.36\r
      sec-ch-ua: "Chromium";v="150", "Not_A Brand";v="24"\r
      sec-ch-ua-mobile: ?0\r
      Accept: */*\r
      Sec-Fetch-Site: same-origin\r
      Sec-Fetch-Mode: cors\r
      Sec-Fetch-Dest: empty\r
      Accept-Language: en-US,en;q=0.9\r
      """;

  private final String host;
  private final String prefix;
  private final LoadPlan plan;

  RequestBytes(LoadTarget target, LoadPlan plan) {
    this.host = target.url().getHost() + ":" + target.port();
    this.prefix = BaseUrl.prefix(target.url());
    this.plan = plan;
  }

  /// Builds a request that sends a message. Like an encrypted one, it has no text, and random bytes
  /// in `control`.
  byte[] send(Membership from, WriteConcern concern, SplittableRandom random, long timestamp) {
    byte[] ciphertext = new byte[plan.size()];
    random.nextBytes(ciphertext);
    Bytes control = Bytes.of(ciphertext);
    Message message =
        from.user()
            .record(
                timestamp,
                signed ->
                    switch (from.chat()) {
                      case Recipient.Peer(var peer) -> Message.dialog(peer, 0, "", control, signed);
                      case Recipient.Group(var chat) ->
                          Message.group(chat, ChatKind.GROUP, 0, "", control, signed);
                    });
    String body =
        "{\"text\":\"\",\"control\":\"" + Base64.getEncoder().encodeToString(ciphertext) + "\"}";
    String path = from.chat().path() + "/messages" + concern.query();
    return request("POST", path, message.signed(), body);
  }

  /// Builds a request that creates a group and adds its members.
  byte[] create(LoadChats.Group group, long timestamp) {
    RequestSigner creator = group.members().getFirst();
    MemberOp op =
        creator.record(
            timestamp, signed -> MemberOp.create(ChatKind.GROUP, group.nonce(), "", signed));
    JsonWriter json = new JsonWriter(4_096).object().name("ops").array();
    SubmittedOpJson.write(json, op);
    for (RequestSigner member : group.members().subList(1, group.members().size())) {
      MemberOp previous = op;
      op = creator.record(timestamp, signed -> add(member, previous, signed));
      SubmittedOpJson.write(json, op);
    }
    String path = "/groups/" + op.chat() + "/ops";
    return signed(creator, "POST", path, json.endArray().end().toString(), timestamp);
  }

  private static MemberOp add(RequestSigner member, MemberOp previous, Signed signed) {
    return MemberOp.of(
        previous.chat(),
        member.address(),
        OpType.ADD,
        Role.MEMBER,
        ChatKind.GROUP,
        Bytes.EMPTY,
        "",
        List.of(previous.key()),
        signed);
  }

  /// Builds a request for the latest page of a chat.
  byte[] latest(Membership reader, long timestamp) {
    String path = reader.chat().path() + "/messages?limit=" + LoadPlan.PAGE;
    return signed(reader.user(), "GET", path, "", timestamp);
  }

  byte[] inbox(RequestSigner user, long timestamp) {
    return signed(user, "GET", "/conversations?limit=" + LoadPlan.INBOX_LINES, "", timestamp);
  }

  private byte[] signed(
      RequestSigner user, String method, String path, String body, long timestamp) {
    byte[] content = body.getBytes(StandardCharsets.US_ASCII);
    return request(method, path, user.request(method, path, timestamp, content), body);
  }

  private byte[] request(String method, String path, Signed signed, String body) {
    StringBuilder text = new StringBuilder(1_024 + body.length());
    text.append(method).append(' ').append(prefix).append(path).append(" HTTP/1.1\r\n");
    text.append("Host: ").append(host).append("\r\n").append(BROWSER_HEADERS);
    text.append("Accept-Encoding: ").append(plan.acceptEncoding());
    text.append("\r\nX-User: ").append(signed.author());
    text.append("\r\nX-Ts: ").append(signed.originTs());
    text.append("\r\nX-Node: ").append(signed.origin());
    text.append("\r\nX-Sig: ").append(signed.requireSignature().toHex());
    text.append("\r\nX-Sig-Version: ").append(signed.version());
    if (!body.isEmpty()) {
      text.append("\r\nContent-Type: application/json\r\nContent-Length: ").append(body.length());
    }
    text.append("\r\n\r\n").append(body);
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }
}
