package dev.parley.store.events;

import dev.parley.store.rows.Arrival;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cursors of event streams. A cursor has a part for this node and one for each sibling, such as
 * {@code 4711-96a649ec_Ab3xYz.4690-0c1d2e3f_Qr7sTu}. Each part is a position in the arrival log of
 * the node that it names, up to which the client has missed nothing. So any of these nodes can
 * continue the stream, even if all others are gone.
 */
final class EventCursors {

  /** The limit of the protocol. */
  private static final int MAX_LENGTH = 256;

  /** So many parts fit in a cursor beside this node's. */
  static final int MAX_SIBLINGS = 8;

  /** A part ends with so many characters from the end of its node's peer id. */
  private static final int TAG_LENGTH = 6;

  private final String tag;

  /** The siblings' parts, the most recently confirmed first. */
  private final List<String> parts = new ArrayList<>();

  private String siblings = "";

  EventCursors(String peerId) {
    tag = tagOf(peerId);
  }

  private static String tagOf(String peerId) {
    return "_" + peerId.substring(peerId.length() - TAG_LENGTH);
  }

  /**
   * Notes that this node has all that a sibling had at a position. It holds for later cursors.
   *
   * @param position an {@link Arrival#cursor} of the sibling
   */
  void confirm(String peerId, String position) {
    String its = tagOf(peerId);
    parts.removeIf(part -> part.endsWith(its));
    parts.add(0, position + its);
    if (parts.size() > MAX_SIBLINGS) {
      parts.remove(MAX_SIBLINGS);
    }
    siblings = parts.stream().map(part -> "." + part).collect(Collectors.joining());
  }

  /** The cursor of a live stream that has reached an {@link Arrival#cursor} of this node. */
  String live(String position) {
    return shortened(position + tag + siblings);
  }

  /**
   * The cursor of a stream that is still behind. What was confirmed since does not hold for it, so
   * it keeps the siblings' parts that it came with.
   */
  String behind(String position, String cameWith) {
    return shortened(
        Stream.concat(Stream.of(position + tag), split(cameWith).filter(part -> !isOwn(part)))
            .collect(Collectors.joining(".")));
  }

  /** This node's {@link Arrival#cursor} in a client's cursor; null if it has none. */
  String positionIn(String cursor) {
    return split(cursor)
        .filter(this::isOwn)
        .map(part -> part.replace(tag, ""))
        .findFirst()
        .orElse(null);
  }

  /** A part without a name is from an earlier version of this node. */
  private boolean isOwn(String part) {
    return part.endsWith(tag) || !part.contains("_");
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
