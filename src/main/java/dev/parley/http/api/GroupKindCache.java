package dev.parley.http.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.bus.Query;
import dev.parley.bus.ReaderClient;
import dev.parley.bus.Refusal;
import dev.parley.http.server.Authenticator;
import dev.parley.http.server.ErrorCode;
import dev.parley.http.server.HttpCall;
import dev.parley.http.server.HttpError;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.SignedRecord;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Caches whether a chat is a group or a channel. Users sign the kind but do not send it, and it
 * never changes.
 *
 * <p>Signatures are verified before the kind is looked up. Otherwise the responses would reveal to
 * everybody which groups exist.
 */
public final class GroupKindCache {

  private static final int MAX_CACHED = 10_000;

  private final Cache<Hash, ChatKind> known =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).executor(Runnable::run).build();
  private final Authenticator authority;
  private final ReaderClient reader;

  public GroupKindCache(Authenticator authority, ReaderClient reader) {
    this.authority = authority;
    this.reader = reader;
  }

  /**
   * Verifies a record that includes the kind of its chat, and continues with it. Non-members get
   * the same error whether or not the group exists, and whichever kind they signed.
   *
   * @param recordFor creates the record for a kind
   */
  <T extends SignedRecord> void verify(
      HttpCall call, Hash chat, Function<ChatKind, T> recordFor, Consumer<T> next) {
    ChatKind likely =
        known.getIfPresent(chat) == ChatKind.CHANNEL ? ChatKind.CHANNEL : ChatKind.GROUP;
    ChatKind other = likely == ChatKind.GROUP ? ChatKind.CHANNEL : ChatKind.GROUP;
    T record = recordFor.apply(likely);
    boolean asLikely = authority.isSigned(record);
    T proven = asLikely ? record : recordFor.apply(other);
    if (!asLikely && !authority.isSigned(proven)) {
      throw Authenticator.notSigned(call);
    }
    authority.chargeWrite(call);
    ChatKind signed = asLikely ? likely : other;
    with(
        call,
        chat,
        kind -> {
          if (kind == signed) {
            next.accept(proven);
          } else {
            refuseKind(call, chat, kind);
          }
        });
  }

  /**
   * Continues with the kind. If there is no such group, the error is the same as for non-members.
   */
  void with(HttpCall call, Hash chat, Consumer<ChatKind> next) {
    ChatKind kind = known.getIfPresent(chat);
    if (kind != null) {
      next.accept(kind);
      return;
    }
    call.then(
        reader.kindOf(new Query.KindOf(chat)),
        found -> {
          if (found == null) {
            throw HttpError.by(Refusal.NOT_MEMBER);
          }
          known.put(chat, found);
          next.accept(found);
        });
  }

  /** Refuses a record signed for the wrong kind of chat. Only members learn the right kind. */
  private void refuseKind(HttpCall call, Hash chat, ChatKind kind) {
    call.then(
        reader.members(new Query.Members(call.credentials().user(), chat, 1, null)),
        member -> {
          throw HttpError.because(
              ErrorCode.BAD_SIGNATURE, "X-Sig signs the wrong kind of chat: this is a " + kind);
        });
  }
}
