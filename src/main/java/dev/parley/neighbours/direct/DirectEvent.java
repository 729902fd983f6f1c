package dev.parley.neighbours.direct;

import dev.parley.protocol.Address;
import java.nio.file.Path;

/**
 * The events of a session. Texts and names come from the other side: remove control characters
 * before showing them on a terminal. File names are already safe.
 */
public sealed interface DirectEvent {

  /** A line of text. It begins with a name that the other side chose, unproven. */
  record Line(String text) implements DirectEvent {}

  /**
   * An invalid frame was dropped.
   *
   * @param unreported the number of other frames dropped since the last event
   */
  record Damaged(String what, int unreported) implements DirectEvent {}

  /** Frames of the other side that didn't arrive. */
  record Missing(long frames) implements DirectEvent {}

  /** The other side is a Parley: it supports files, address proofs and the safety code. */
  record ParleyFound() implements DirectEvent {}

  /** The other side has proven that it holds an address. */
  record Proven(Address address) implements DirectEvent {}

  /** The other side claimed an address and could not prove it. */
  record NotProven(Address address) implements DirectEvent {}

  /** The other side offers a file, which waits for {@code accept} or {@code refuse}. */
  record Offered(String name, long size) implements DirectEvent {}

  /** Progress of a file, after each per cent. */
  record Progress(boolean incoming, String name, long done, long size) implements DirectEvent {}

  /** A file was received and verified; no existing file was replaced. */
  record Received(Path file, long size) implements DirectEvent {}

  /** The other side has the whole file. */
  record Sent(String name, long size) implements DirectEvent {}

  /** A file transfer has failed. */
  record FileFailed(boolean incoming, String name, String why) implements DirectEvent {}
}
