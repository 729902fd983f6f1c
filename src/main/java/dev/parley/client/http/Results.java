package dev.parley.client.http;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessagePage;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Receipt;
import dev.parley.client.Sent;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The records that implement the client's stable result types.
public final class Results {

  private Results() {}

  public record FieldErrorImpl(String field, String message) implements ApiException.FieldError {}

  public record ReceiptImpl(Hash key, @Nullable Hash chatIfAny, long ts, long hlc, String status)
      implements Receipt {

    @Override
    public Hash chat() {
      return requireNonNull(chatIfAny, "an identity has no chat");
    }
  }

  public record SentImpl(
      Receipt receipt, boolean isEncrypted, boolean isShared, List<Address> excluded)
      implements Sent {}

  public record ConversationImpl(
      Hash chat,
      ChatKind kind,
      @Nullable Address peer,
      String title,
      boolean accepted,
      long lastHlc,
      @Nullable Preview last,
      int unread,
      boolean unreadCapped,
      long readPosition,
      @Nullable ReadPosition peerRead)
      implements Conversation {}

  public record PreviewImpl(
      Hash id, Address author, long ts, long hlc, int type, String text, Bytes control)
      implements Preview {

    private static final int CHARACTERS = 140;

    public PreviewImpl {
      if (text.codePointCount(0, text.length()) > CHARACTERS) {
        text = text.substring(0, text.offsetByCodePoints(0, CHARACTERS));
      }
    }

    public static Preview of(Message message) {
      List<Hash> erased = message.directive().erases();
      Draft says = erased.isEmpty() ? Draft.of(message) : Drafts.ofErasure(message);
      return new PreviewImpl(
          message.key(),
          message.author(),
          message.signed().originTs(),
          message.hlc(),
          says.type(),
          says.text(),
          says.control());
    }
  }

  public record ConversationPageImpl(List<Conversation> conversations, @Nullable String next)
      implements ConversationPage {

    public ConversationPageImpl {
      conversations = List.copyOf(conversations);
    }
  }

  public record MemberImpl(
      Address address,
      Role role,
      long since,
      Address addedBy,
      @Nullable Address inviter,
      int rank,
      @Nullable ReadPosition read)
      implements Member {}

  public record MemberPageImpl(
      Hash chat,
      ChatKind kind,
      String title,
      List<Hash> heads,
      List<Member> members,
      @Nullable String next)
      implements MemberPage {

    public MemberPageImpl {
      heads = List.copyOf(heads);
      members = List.copyOf(members);
    }
  }

  public record RejectedImpl(String id, String reason) implements Rejected {}

  public record MessagePageImpl(
      List<Message> records,
      List<Rejected> rejected,
      @Nullable String next,
      @Nullable ReadPosition peerRead)
      implements MessagePage {

    public MessagePageImpl {
      records = List.copyOf(records);
      rejected = List.copyOf(rejected);
    }

    @Override
    public List<SignedMessage> messages() {
      return List.copyOf(records);
    }
  }
}
