package dev.parley.compat.demos.bus;

import dev.parley.protocol.Bytes;
import java.util.List;

/// A write to the mail store. The writer applies these in order.
public sealed interface MailChange {

  /// Estimates the change's memory usage in the write queue.
  default int bytes() {
    return 64;
  }

  /// See [MailClient#post].
  record Post(Letter letter, boolean away, int quota) implements MailChange {
    @Override
    public int bytes() {
      return 256 + letter.content().length();
    }
  }

  /// See [MailClient#enqueue].
  record Enqueue(Letter letter, PostResult posted) implements MailChange {
    @Override
    public int bytes() {
      return 256 + letter.content().length();
    }
  }

  /// See [MailClient#delivered].
  record Delivered(String realm, String to, List<Long> sequences) implements MailChange {

    public Delivered {
      Letter.requireName(realm, "realm");
      Letter.requireName(to, "to");
      sequences = List.copyOf(sequences);
    }

    @Override
    public int bytes() {
      return 64 + 16 * sequences.size();
    }
  }

  /// See [MailClient#setValue].
  record SetValue(String realm, String name, Bytes value) implements MailChange {

    public SetValue {
      Letter.requireName(realm, "realm");
      Letter.requireName(name, "name");
    }

    @Override
    public int bytes() {
      return 256 + value.length();
    }
  }

  /// A batch of mail store writes, sent as one event bus message.
  record Batch(List<MailChange> changes) {

    public Batch {
      changes = List.copyOf(changes);
    }
  }

  /// The results of a [Batch], in its order; [#NOTHING] for all but posts.
  record Done(List<PostResult> posted) {

    public static final PostResult NOTHING = PostResult.refused(null);

    public Done {
      posted = List.copyOf(posted);
    }
  }
}
