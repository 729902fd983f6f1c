package dev.parley.client.network;

import dev.parley.base.Chunks;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The records that all nodes of a network are to delete.
///
/// @param messages message ids. Their files stay, unless each [#idOfFile] is included.
/// @param chats whole chats, including their ops
/// @param authors keys whose records up to now are deleted
/// @param strangers whether to delete the records of all keys that were never in the network
public record Purge(
    List<Hash> messages, List<Hash> chats, List<Address> authors, boolean strangers) {

  /// The type and the length before the value of a term.
  private static final int TERM_HEAD = 3;

  public Purge {
    messages = List.copyOf(messages);
    chats = List.copyOf(chats);
    authors = List.copyOf(authors);
  }

  /// The id by which a purge names a file of a message.
  public static Hash idOfFile(Address author, Hash fileId) {
    return new FileRef(author, fileId).purgeId();
  }

  public boolean isEmpty() {
    return split().isEmpty();
  }

  Purge withChats(List<Hash> more) {
    List<Hash> all = Stream.concat(chats.stream(), more.stream()).distinct().toList();
    return new Purge(messages, all, authors, strangers);
  }

  /// Splits the purge into the terms of as many ops as its size requires.
  List<Terms> split() {
    List<Terms> ops = new ArrayList<>();
    split(Term.RECORDS, messages, ops);
    split(Term.CHATS, chats, ops);
    split(Term.AUTHORS, authors, ops);
    if (strangers) {
      ops.add(Terms.NONE.with(Term.STRANGERS));
    }
    return ops;
  }

  /// Returns the terms of the ops that cancel some purges or account deletions.
  static List<Terms> cancelling(List<Hash> ids) {
    List<Terms> ops = new ArrayList<>();
    split(Term.CANCELS, ids, ops);
    return ops;
  }

  private static void split(Term term, List<? extends Bytes> all, List<Terms> ops) {
    int each = (Limits.TERMS_BYTES - TERM_HEAD) / term.length();
    Chunks.of(all, each).forEach(some -> ops.add(Terms.NONE.with(term, some)));
  }
}
