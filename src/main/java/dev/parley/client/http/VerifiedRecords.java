package dev.parley.client.http;

import dev.parley.base.MalformedException;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.json.JsonObject;

/// Reads the records that a node lists, and verifies them. Each method throws a
/// [MalformedException] if its record is invalid, or not signed by its author.
public final class VerifiedRecords {

  private static final Signatures SIGNATURES = new Signatures(Secp256k1.load());

  private VerifiedRecords() {}

  public static Message message(JsonObject json) {
    return verified(ApiJson.readMessage(JsonTrees.fields(json)));
  }

  public static MemberOp op(JsonObject json, Hash chat) {
    return verified(ApiJson.readOp(JsonTrees.fields(json), chat));
  }

  public static Identity identity(JsonObject json) {
    return verified(ApiJson.readIdentity(JsonTrees.fields(json)));
  }

  public static Signal signal(JsonObject json) {
    Signal signal = ApiJson.readSignal(JsonTrees.fields(json));
    if (!SIGNATURES.verify(signal)) {
      throw new MalformedException("sig", "is not a valid signature of the author");
    }
    return signal;
  }

  private static <R extends SignedRecord> R verified(R record) {
    Signed signed = record.signed();
    if (Math.abs(Hlc.physicalMs(signed.hlc()) - signed.originTs()) > Limits.MAX_HLC_DISTANCE_MS) {
      throw new MalformedException("hlc", "is too far from the signed time");
    }
    if (!SIGNATURES.verify(record)) {
      throw new MalformedException("sig", "is not a valid signature of the author");
    }
    return record;
  }
}
