package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.client.content.TextFormat;

/// The actions that the user may perform on a message, by the rules that other clients enforce.
///
/// @param react whether the user may react or, in a poll, vote
public record Actions(boolean react, boolean edit, boolean delete, boolean forward) {

  /// An HLC timestamp later than all others.
  static final long NOW = Long.MAX_VALUE;

  public static Actions of(Posted message, MessageView view, ChatFacts facts) {
    boolean isShown = message.isText() && view.state() == MessageView.State.SHOWN;
    boolean isReadable = isShown && view.content() instanceof Content.Text;
    boolean isEditable =
        view.content() instanceof Content.Text text && TextFormat.of(text).isEditable();
    boolean mayWrite = facts.mayWrite(facts.self(), NOW);
    boolean isOwn = message.author().equals(facts.self());
    return new Actions(
        facts.mayRespond(facts.self(), NOW) && isReadable,
        mayWrite && isReadable && isOwn && isEditable,
        mayWrite && isShown && (isOwn || facts.mayTakeDown(message.author())),
        isReadable);
  }
}
