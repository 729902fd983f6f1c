package dev.parley.sim;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import java.util.HashSet;
import java.util.Set;

/// What the users have signed, whatever stamp a node gave it.
final class SignedRecords {

  /// Without the last byte of the signature: a hint that anybody may turn, and no less signed.
  private record Act(Domain domain, Hash digest, Signed signed) {

    static Act of(SignedRecord record) {
      Signed signed = record.signed();
      byte[] signature = signed.signature().toArray();
      signature[Signature.LENGTH - 1] = 0;
      return new Act(
          record.domain(),
          record.digest(),
          new Signed(
              signed.author(),
              signed.originTs(),
              signed.origin(),
              signed.version(),
              Signature.of(signature),
              0));
    }
  }

  private record Delete(Address author, Hash chat, Hash id) {}

  private final Set<Act> acts = new HashSet<>();
  private final Set<Delete> deletes = new HashSet<>();

  <R extends SignedRecord> R note(R record) {
    acts.add(Act.of(record));
    if (record instanceof Message message) {
      for (Hash id : message.directive().erases()) {
        deletes.add(new Delete(message.author(), message.chat(), id));
      }
    }
    return record;
  }

  /// Whether its author has signed a delete that nodes obey.
  boolean isDeleted(Message message) {
    return message.directive().to().isEmpty()
        && message.directive().erases().isEmpty()
        && deletes.contains(new Delete(message.author(), message.chat(), message.key()));
  }

  boolean isSigned(SignedRecord record) {
    return acts.contains(Act.of(record));
  }
}
