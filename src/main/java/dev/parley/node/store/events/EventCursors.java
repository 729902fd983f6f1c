package dev.parley.node.store.events;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Arrival;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The cursors of event streams. A cursor has a part for this node and one for each sibling, such
/// as `4711-96a649ec_Ab3xYz.4690-0c1d2e3f_Qr7sTu`. Each part is a position in the arrival log of
/// the node that it names, up to which the client has missed nothing. So any of these nodes can
/// continue the stream, even if all others are gone.
///
/// The hex digits of a position are mixed with the [epoch][Database#epoch] of its node's database.
/// So a node that has lost records knows none of its earlier cursors, and all its clients compare.
final class EventCursors {

  /// The protocol's limit on a cursor's length.
  private static final int MAX_LENGTH = 256;

  /// The number of sibling positions that fit in a cursor beside this node's.
  static final int MAX_SIBLINGS = 8;

  /// The length of the peer id suffix that identifies a node in a cursor.
  private static final int TAG_LENGTH = 6;

  private static final Pattern POSITION = Pattern.compile("(\\d+-)([0-9a-f]{8})");

  private final String tag;
  private final int epoch;

  /// The siblings' parts, the most recently confirmed first.
  private final List<String> parts = new ArrayList<>();

  private String siblings = "";

  EventCursors(String peerId, int epoch) {
    this.tag = tagOf(peerId);
    this.epoch = epoch;
  }

  /// Converts between an [Arrival#cursor] and its external form, which is mixed with the database
  /// epoch. The function is its own inverse.
  String mixed(String position) {
    Matcher parts = POSITION.matcher(position);
    return parts.matches()
        ? parts.group(1)
            + HexFormat.of().toHexDigits(HexFormat.fromHexDigits(parts.group(2)) ^ epoch)
        : position;
  }

  private static String tagOf(String peerId) {
    return "_" + peerId.substring(peerId.length() - TAG_LENGTH);
  }

  /// Records that this node has caught up with a sibling's arrival log up to a position, which
  /// later cursors then include.
  ///
  /// @param position the position in the sibling's [#mixed] form
  void confirm(String peerId, String position) {
    String its = tagOf(peerId);
    parts.removeIf(part -> part.endsWith(its));
    parts.addFirst(position + its);
    if (parts.size() > MAX_SIBLINGS) {
      parts.remove(MAX_SIBLINGS);
    }
    siblings = parts.stream().map(part -> "." + part).collect(Collectors.joining());
  }

  /// The cursor of a live stream that has reached an [Arrival#cursor] of this node.
  String live(String position) {
    return shortened(mixed(position) + tag + siblings);
  }

  /// Returns the cursor of a stream that is still catching up. It keeps the client's sibling
  /// positions, since newer ones would skip events.
  String behind(String position, String cameWith) {
    return shortened(
        Stream.concat(
                Stream.of(mixed(position) + tag), split(cameWith).filter(part -> !isOwn(part)))
            .collect(Collectors.joining(".")));
  }

  /// This node's [Arrival#cursor] in a client's cursor.
  @Nullable String positionIn(String cursor) {
    return split(cursor)
        .filter(this::isOwn)
        .map(part -> mixed(part.replace(tag, "")))
        .findFirst()
        .orElse(null);
  }

  private boolean isOwn(String part) {
    return part.endsWith(tag);
  }

  private static Stream<String> split(String cursor) {
    return Stream.of(cursor.split("\\."));
  }

  private static String shortened(String cursor) {
    return cursor.length() <= MAX_LENGTH
        ? cursor
        : cursor.substring(0, cursor.lastIndexOf('.', MAX_LENGTH));
  }
}
