package dev.parley.node.http.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Candidate;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Caches whether a chat is a group, a channel or a roster. Users sign the kind but do not send it,
/// and it never changes.
///
/// Signatures are verified before the kind is looked up. Otherwise the responses would reveal to
/// everybody which groups exist.
public final class GroupKindCache {

  static final List<ChatKind> WITH_MESSAGES = List.of(ChatKind.GROUP, ChatKind.CHANNEL);

  private static final int MAX_CACHED = 10_000;

  private final Cache<Hash, ChatKind> known =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).executor(Runnable::run).build();
  private final ReaderClient reader;

  public GroupKindCache(ReaderClient reader) {
    this.reader = reader;
  }

  /// Returns a record for each kind of chat that the caller may have signed. Non-members get the
  /// same error whether or not the group exists, and whichever kind they signed.
  ///
  /// @param possible the kinds of chat that can have this record
  /// @param recordFor creates the record for a kind
  /// @param handler gets the signed record if its kind is the chat's
  <T extends SignedRecord> Stream<Candidate> candidates(
      Hash chat,
      List<ChatKind> possible,
      Function<ChatKind, T> recordFor,
      BiConsumer<AuthenticatedCall, T> handler) {
    return likeliestFirst(chat, possible).stream()
        .map(signed -> {
          T record = recordFor.apply(signed);
          return Candidate.of(
              record,
              call ->
                  requireKind(call, chat, signed, possible, () -> handler.accept(call, record)));
        });
  }

  private void requireKind(
      AuthenticatedCall call, Hash chat, ChatKind signed, List<ChatKind> possible, Runnable next) {
    with(
        call,
        chat,
        kind -> {
          if (kind == signed) {
            next.run();
          } else {
            refuse(call, chat, possible.contains(kind) ? wrongKind(kind) : noMessages());
          }
        });
  }

  /// Runs the next step if the chat is a group or a channel, and rejects the request otherwise.
  void requireMessages(AuthenticatedCall call, Hash chat, Runnable next) {
    with(
        call,
        chat,
        kind -> {
          if (WITH_MESSAGES.contains(kind)) {
            next.run();
          } else {
            refuse(call, chat, noMessages());
          }
        });
  }

  private List<ChatKind> likeliestFirst(Hash chat, List<ChatKind> possible) {
    ChatKind cached = known.getIfPresent(chat);
    List<ChatKind> kinds = new ArrayList<>(possible);
    if (kinds.remove(cached)) {
      kinds.addFirst(cached);
    }
    return kinds;
  }

  /// Looks up a chat's kind for the next step. An unknown group gets the same error as a
  /// non-member, which hides whether it exists.
  private void with(AuthenticatedCall call, Hash chat, Consumer<ChatKind> next) {
    ChatKind kind = known.getIfPresent(chat);
    if (kind != null) {
      next.accept(kind);
      return;
    }
    call.then(
        reader.kindOf(new Query.KindOf(chat)),
        found -> {
          if (found == null) {
            // Let the store choose the error, since it knows whether the group was purged.
            refuse(call, chat, HttpError.by(Refusal.NOT_MEMBER));
            return;
          }
          known.put(chat, found);
          next.accept(found);
        });
  }

  /// Rejects a record for the kind of its chat. Only members learn that reason.
  private void refuse(AuthenticatedCall call, Hash chat, HttpError forMembers) {
    call.then(
        reader.ask(new Query.Members(call.user(), chat, 1, null)),
        _ -> {
          throw forMembers;
        });
  }

  private static HttpError wrongKind(ChatKind kind) {
    return HttpError.because(
        ErrorCode.BAD_SIGNATURE, "X-Sig signs the wrong kind of chat: this is a " + kind);
  }

  private static HttpError noMessages() {
    return HttpError.invalid("chat_id", "is the roster of a network, which has no messages");
  }
}
