package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Conditions;
import dev.parley.node.bus.GroupOpsPage;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The JSON body of a request to send a message.
public record MessageBody(
    int type, String text, Bytes control, Directive directive, @Nullable Conditions conditions) {

  /// The maximum number of identity versions in a precondition: those of the two users of a dialog.
  private static final int MAX_IDENTITIES = 2;

  /// Reads a body that must have `text`.
  public static MessageBody ofMessage(byte[] body) {
    return read(body, true);
  }

  /// Reads a body without `text`, which must have `msg_type`.
  static MessageBody ofControl(byte[] body) {
    return read(body, false);
  }

  Message toDialog(Address peer, Signed signed) {
    return Message.dialog(peer, type, text, control, directive, signed);
  }

  Message toGroup(Hash chat, ChatKind kind, Signed signed) {
    return Message.group(chat, kind, type, text, control, directive, signed);
  }

  private static MessageBody read(byte[] body, boolean hasText) {
    String text = null;
    Long type = null;
    Bytes control = null;
    List<Address> to = List.of();
    List<Hash> erases = List.of();
    long until = 0;
    Conditions conditions = null;
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        if (field.equals("text") && !hasText) {
          throw in.unknown();
        }
        switch (field) {
          case "text" -> text = in.string();
          case "msg_type" -> type = in.number(hasText ? 0 : 1, 255);
          case "control" -> control = in.base64(Limits.CONTROL_BYTES);
          case "to" -> to = entries(in, Address::parse);
          case "erases" -> erases = entries(in, Hash::parse);
          case "until" -> until = in.number(1, Directive.MAX_UNTIL);
          case "if" -> conditions = in.object(() -> conditions(in));
          default -> throw in.unknown();
        }
      }
      if (hasText) {
        in.required(text, "text");
      } else {
        if (erases.isEmpty() && in.required(control, "control").isEmpty()) {
          throw HttpError.invalid("control", "must not be empty");
        }
        in.required(type, "msg_type");
      }
    }
    return new MessageBody(
        type == null ? 0 : type.intValue(),
        requireNonNull(hasText ? text : ""),
        control == null ? Bytes.EMPTY : control,
        new Directive(to, erases, until),
        conditions);
  }

  private static <T> List<T> entries(JsonReader in, Function<String, T> parser) {
    List<T> entries = in.strings(Limits.DIRECTIVE_ENTRIES, parser);
    if (entries.isEmpty()) {
      throw in.invalid("must not be empty");
    }
    return entries;
  }

  private static Conditions conditions(JsonReader in) {
    Bytes ops = null;
    Bytes roster = null;
    List<Conditions.Known> identities = new ArrayList<>();
    Hash record = null;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      switch (field) {
        case "ops" -> ops = cursor(in, field);
        case "roster" -> roster = cursor(in, field);
        case "identities" ->
            in.objects(MAX_IDENTITIES, () -> identities.add(IdentitiesBody.readKnown(in)));
        case "record" -> record = in.parsed(Hash::parse);
        default -> throw in.unknown();
      }
    }
    return new Conditions(ops, roster, identities, record);
  }

  private static Bytes cursor(JsonReader in, String field) {
    return QueryParameters.parseCursor(
        in.path(field), in.string(), GroupOpsPage.PART_BYTES, GroupOpsPage.MAX_PARTS);
  }
}
