package dev.parley.client;

import dev.parley.base.Malformed;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Converts between {@link Content} and the type, text and control of a message. */
final class ContentCodec {

  private static final long MAX_TIMER_SECONDS = 0xffff_ffffL;

  private ContentCodec() {}

  static Content decode(Draft fields) {
    Bytes control = fields.control();
    Content unknown = new Content.Unknown(fields);
    return switch (Content.Type.of(fields.type())) {
      case TEXT -> text(fields).orElse(unknown);
      case MOVED -> control.length() == Hash.LENGTH ? new Content.Moved(hash(control)) : unknown;
      case REACTION -> reaction(fields).orElse(unknown);
      case EDIT -> edit(fields).orElse(unknown);
      case DELETE -> delete(fields).orElse(unknown);
      case TIMER -> timer(fields).orElse(unknown);
      case UNKNOWN, UNREADABLE -> unknown;
    };
  }

  static Draft encode(Content content) {
    Bytes control =
        switch (content.type()) {
          case TEXT -> items((Content.Text) content);
          case MOVED -> Bytes.of(((Content.Moved) content).chat().toArray());
          case REACTION, DELETE -> new ContentItems().addTargets(content.targets()).encode();
          case EDIT -> items((Content.Edit) content);
          case TIMER -> new ContentItems().addTimer(((Content.Timer) content).duration()).encode();
          case UNKNOWN -> ((Content.Unknown) content).fields().control();
          case UNREADABLE -> throw new IllegalArgumentException("unreadable content can't be sent");
        };
    int type =
        content instanceof Content.Unknown other ? other.fields().type() : content.type().number();
    return new Draft(content.text(), type, control);
  }

  /** Empty if there is neither a text nor a file, but items that a newer version may know. */
  private static Optional<Content> text(Draft fields) {
    if (fields.control().isEmpty()) {
      return Optional.of(Content.Text.of(fields.text()));
    }
    List<Attachment> files = Attachment.in(fields.control());
    if (fields.text().isEmpty() && files.isEmpty()) {
      return Optional.empty();
    }
    ContentItems items = new ContentItems(fields.control());
    return Optional.of(
        new Content.Text(
            fields.text(),
            items.target().orElse(null),
            files,
            items.markup(fields.text()),
            items.isForwarded(),
            items.timer().orElse(Duration.ZERO),
            items.previous().orElse(null)));
  }

  private static Optional<Content> reaction(Draft fields) {
    return new ContentItems(fields.control())
        .target()
        .filter(target -> Content.Reaction.isValid(fields.text()))
        .map(target -> new Content.Reaction(target, fields.text()));
  }

  private static Optional<Content> edit(Draft fields) {
    ContentItems items = new ContentItems(fields.control());
    return items
        .target()
        .map(target -> new Content.Edit(target, fields.text(), items.markup(fields.text())));
  }

  private static Optional<Content> delete(Draft fields) {
    List<Hash> targets = new ContentItems(fields.control()).targets();
    return targets.isEmpty() ? Optional.empty() : Optional.of(new Content.Delete(targets));
  }

  private static Optional<Content> timer(Draft fields) {
    return new ContentItems(fields.control()).timer().map(Content.Timer::new);
  }

  static void checkTimer(Duration timer) {
    if (timer.isNegative() || timer.toNanosPart() != 0 || timer.toSeconds() > MAX_TIMER_SECONDS) {
      throw new Malformed("timer", "must be 0 to " + MAX_TIMER_SECONDS + " whole seconds");
    }
  }

  private static Bytes items(Content.Text text) {
    ContentItems items = new ContentItems();
    if (text.replyTo() != null) {
      items.addTargets(List.of(text.replyTo()));
    }
    text.files().forEach(items::addFile);
    if (!text.timer().isZero()) {
      items.addTimer(text.timer());
    }
    items.addMarkup(text.text(), text.markup());
    if (text.forwarded()) {
      items.addForwarded();
    }
    if (text.previous() != null) {
      items.addPrevious(text.previous());
    }
    return items.encode();
  }

  private static Bytes items(Content.Edit edit) {
    return new ContentItems()
        .addTargets(edit.targets())
        .addMarkup(edit.text(), edit.markup())
        .encode();
  }

  private static Hash hash(Bytes bytes) {
    return Hash.of(bytes.toArray());
  }
}
