package dev.parley.node.http.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.files.SampleFile;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.FileRecord;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;

/// A user who uploads and downloads files.
final class FileUser {

  final HttpTestUser user;

  FileUser(HttpTestNode node) {
    user = new HttpTestUser(node);
  }

  Address address() {
    return user.address();
  }

  SampleFile file(long size) {
    return SampleFile.of(address(), size, size);
  }

  static String path(SampleFile file) {
    return "/files/" + file.ref();
  }

  /// Sends the record, with any size.
  void announce(SampleFile file, long size, FileUser to) {
    FileRecord record = FileRecord.dialog(to.address(), file.id(), size, user.unsigned(++user.ts));
    String body = new JsonObject().put("file_id", file.id().toHex()).put("size", size).encode();
    Reply reply = user.post("/dialogs/" + to.address() + "/files", body, user.headers(record));
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
  }

  /// Sends the record, the list and these pieces.
  void upload(SampleFile file, FileUser to, int... indexes) {
    announce(file, file.size(), to);
    assertThat(putList(file, file.list()).status()).isEqualTo(204);
    for (int index : indexes) {
      Reply reply = putPiece(file, index, file.piece(index));
      assertThat(reply.status()).as(reply.body()).isEqualTo(204);
    }
  }

  Reply putList(SampleFile file, Bytes list) {
    return user.put(path(file) + "/list", list.view());
  }

  Reply putPiece(SampleFile file, int index, Bytes piece) {
    return user.put(path(file) + "/pieces/" + index, piece.view());
  }

  Reply state(SampleFile file) {
    return user.get(path(file));
  }

  String missing(SampleFile file) {
    return state(file).json().getJsonArray("missing").encode();
  }

  HttpResponse<byte[]> piece(SampleFile file, int index) {
    return user.download(path(file) + "/pieces/" + index);
  }
}
