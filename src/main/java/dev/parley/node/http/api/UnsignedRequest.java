package dev.parley.node.http.api;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.signal.Signal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A request to the API, for tools that sign it. It builds records with the parsers of the node, so
/// the two agree on what a signature covers.
///
/// @param target the path and the query
public record UnsignedRequest(String method, String target, byte[] body) {

  /// The endpoint of the request; empty if the API has none.
  public Optional<Endpoint> endpoint() {
    return Stream.of(Endpoint.values())
        .filter(endpoint -> endpoint.method().name().equals(method))
        .filter(endpoint -> path().matches(endpoint.template().replaceAll("\\{\\w+}", "[^/]+")))
        .findFirst();
  }

  /// The group of a request below `/groups`.
  public Hash chat() {
    return Hash.parse(parameter());
  }

  /// Returns the text to sign: that of the record or signal which the request creates, or else that
  /// of the request.
  ///
  /// @param signed the author, the time and the node; its signature is ignored
  /// @param kindOf looks up the kind of a group, which is signed but not sent
  /// @throws HttpError if the node would reject the body
  public byte[] signingString(Signed signed, Function<Hash, ChatKind> kindOf) {
    Endpoint endpoint = endpoint().orElse(null);
    if (endpoint == null || endpoint.access() != Endpoint.Access.RECORD) {
      return SigningString.ofRequest(
          method, target, signed.author(), signed.originTs(), signed.origin().toString(), body);
    }
    return switch (endpoint) {
      case SIGNAL_DIALOG -> Signal.dialog(peer(), signed).signingString();
      case SIGNAL_GROUP -> Signal.group(chat(), signed).signingString();
      default -> SigningString.ofRecord(record(endpoint, signed, kindOf));
    };
  }

  private SignedRecord record(Endpoint endpoint, Signed signed, Function<Hash, ChatKind> kindOf) {
    return switch (endpoint) {
      case SEND_TO_DIALOG -> MessageBody.ofMessage(body).toDialog(peer(), signed);
      case CONTROL_DIALOG -> MessageBody.ofControl(body).toDialog(peer(), signed);
      case SEND_TO_GROUP ->
          MessageBody.ofMessage(body).toGroup(chat(), kindOf.apply(chat()), signed);
      case CONTROL_GROUP ->
          MessageBody.ofControl(body).toGroup(chat(), kindOf.apply(chat()), signed);
      case MARK_DIALOG ->
          ReadMark.of(Ids.dmChat(signed.author(), peer()), MessagesApi.position(body), signed);
      case MARK_GROUP -> ReadMark.of(chat(), MessagesApi.position(body), signed);
      case PUBLISH_IDENTITY -> Identity.of(UsersApi.blob(body), signed);
      case LEAVE -> GroupsApi.removal(chat(), kindOf.apply(chat()), prev(endpoint), signed);
      case FILE_TO_DIALOG -> {
        FileRecordsApi.Body file = FileRecordsApi.read(body);
        yield FileRecord.dialog(peer(), file.fileId(), file.size(), signed);
      }
      case FILE_TO_GROUP -> {
        FileRecordsApi.Body file = FileRecordsApi.read(body);
        yield FileRecord.group(chat(), kindOf.apply(chat()), file.fileId(), file.size(), signed);
      }
      default -> throw new IllegalStateException(endpoint + " has no parser");
    };
  }

  private List<Hash> prev(Endpoint endpoint) {
    String query = target.contains("?") ? target.substring(target.indexOf('?') + 1) : null;
    return GroupsApi.opIds(new QueryParameters(query, endpoint.query()), "prev");
  }

  private Address peer() {
    return Address.parse(parameter());
  }

  private String parameter() {
    return path().split("/", -1)[2];
  }

  private String path() {
    return target.split("\\?", 2)[0];
  }
}
