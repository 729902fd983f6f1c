package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.LETTERS;
import static dev.parley.compat.demos.mail.MailColumn.QUEUE;

import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.compat.demos.mail.MailBatch.Counted;
import dev.parley.compat.demos.mail.MailBatch.Counter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// The recipients' offline queues, with message counts per sender and recipient.
final class MailQueue {

  private final MailBatch batch;
  private final int boxLimit;

  MailQueue(MailBatch batch, int boxLimit) {
    this.batch = batch;
    this.boxLimit = boxLimit;
  }

  /// Why a message can't be queued, null if it can.
  PostResult.@Nullable Kind refusal(Letter letter, int quota) throws RocksDBException {
    byte[] sender = MailKeys.sender(letter.realm(), letter.from());
    if (batch.counter(Counted.SENT, sender).count() >= quota) {
      return PostResult.Kind.OVER_QUOTA;
    }
    byte[] box = MailKeys.box(letter.realm(), letter.to());
    return batch.counter(Counted.BOX, box).count() >= boxLimit ? PostResult.Kind.BOX_FULL : null;
  }

  boolean holds(Letter letter, long sequence) throws RocksDBException {
    return batch.get(QUEUE, key(letter, sequence)) != null;
  }

  void add(Letter letter, long sequence) throws RocksDBException {
    byte[] sender = MailKeys.sender(letter.realm(), letter.from());
    byte[] box = MailKeys.box(letter.realm(), letter.to());
    byte[] history = {(byte) (letter.hasHistory() ? 1 : 0)};
    batch.put(QUEUE, MailKeys.at(box, sequence), MailKeys.join(sender, history));
    batch.counter(Counted.SENT, sender, batch.counter(Counted.SENT, sender).plus(1));
    Counter inBox = batch.counter(Counted.BOX, box);
    long first = inBox.count() == 0 ? sequence : Math.min(sequence, inBox.mark());
    batch.counter(Counted.BOX, box, inBox.plus(1).marked(first));
  }

  /// Removes a message from a queue, and deletes it if it has no history. Ignores unknown ones.
  void remove(byte[] box, long sequence) throws RocksDBException {
    byte[] key = MailKeys.at(box, sequence);
    byte[] row = batch.get(QUEUE, key);
    if (row == null) {
      return;
    }
    batch.delete(QUEUE, key);
    byte[] sender = Arrays.copyOf(row, MailKeys.NAME);
    batch.counter(Counted.SENT, sender, batch.counter(Counted.SENT, sender).plus(-1));
    Counter inBox = batch.counter(Counted.BOX, box);
    long first = inBox.mark() == sequence ? sequence + 1 : inBox.mark();
    batch.counter(Counted.BOX, box, inBox.plus(-1).marked(first));
    if (row[MailKeys.NAME] == 0) {
      batch.delete(LETTERS, MailKeys.sequence(sequence));
    }
  }

  private static byte[] key(Letter letter, long sequence) {
    return MailKeys.at(MailKeys.box(letter.realm(), letter.to()), sequence);
  }
}
