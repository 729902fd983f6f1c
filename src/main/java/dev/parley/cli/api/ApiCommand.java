package dev.parley.cli.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.base.MalformedException;
import dev.parley.cli.key.DefaultNode;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ClientOptions;
import dev.parley.client.http.BlockingHttp;
import dev.parley.client.http.HttpTransport;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.RequestSigner;
import dev.parley.node.http.api.OpsBody;
import dev.parley.node.http.api.UnsignedRequest;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley api`: signs a request or the record that it creates, and prints the response.
public final class ApiCommand extends Command implements Callable<Integer> {

  private static final int MAX_BODY_BYTES = 16 << 20;

  private final UserKeyFile keyFile = new UserKeyFile(this);
  private final Argument<String> method =
      parameter("METHOD", String.class, "GET, POST, PUT or DELETE.");
  private final Argument<String> target =
      parameter("PATH", String.class, "The path with its query, such as /conversations?limit=5.");
  private final Argument<@Nullable String> body =
      parameter("BODY", String.class, "The JSON of the request.").optional();
  private final Argument<@Nullable Path> input =
      option("--input", "FILE", Path.class, "Take the body from a file.");
  private final Argument<@Nullable URI> node =
      option(
          "--node",
          "URL",
          URI.class,
          "The node, by default PARLEY_NODE, the one that `join` has remembered, or "
              + DefaultNode.LOCAL
              + ".");
  private final Argument<Boolean> printsSigningString =
      flag("--signing-string", "Print each text that is signed to standard error.");
  private final Argument<Boolean> printsHeaders =
      flag(
          "--headers",
          "Send nothing, and print the headers for `curl -H @-`. They are valid for 30 seconds.");
  private final Argument<Boolean> json =
      flag("--json", "Print the headers as JSON. A response is never reformatted.");

  public ApiCommand() {
    super(
        "Sign and send any request of the HTTP API, and print the response.",
        "A request that writes a record gets the signature of that record, and each op without `sig` gets `ts` and `sig`.",
        "Nothing is encrypted. For event streams and the bytes of files, use --headers with curl.",
        "It signs with this machine's clock, and does not correct that as the chat commands do.");
  }

  @Override
  public Integer call() throws IOException {
    UnsignedRequest given = request();
    Endpoint endpoint = given.endpoint().orElse(null);
    if (!printsHeaders.get()
        && endpoint != null
        && (endpoint == Endpoint.EVENTS || endpoint.transfersPieces())) {
      throw wrongUsage("this endpoint has no JSON: use --headers, and pipe them to `curl -H @-`");
    }
    ClientOptions options = options();
    try (BlockingClient link = BlockingClient.blocking(options)) {
      NodeId peerId = link.await(link.client().node()).peerId();
      RequestSigner signer = new RequestSigner(options.key(), SigningString.PLAIN, peerId);
      long now = System.currentTimeMillis();
      UnsignedRequest request =
          endpoint == Endpoint.OPS && !printsHeaders.get()
              ? withSignedOps(given, signer, now)
              : given;
      Signed signed =
          signer.sign(
              now, unsigned -> traced(request.signingString(unsigned, chat -> kindOf(link, chat))));
      Map<String, String> headers = HttpTransport.signatureHeaders(signed);
      if (request.body().length > 0) {
        boolean isBinary = endpoint != null && endpoint.acceptsBytes();
        headers.put("Content-Type", isBinary ? "application/octet-stream" : "application/json");
      }
      if (printsHeaders.get()) {
        print(headers);
      } else {
        send(link, options, request, headers);
      }
      return 0;
    } catch (HttpError e) {
      throw wrongUsage(e.detail(), e);
    } catch (MalformedException e) {
      throw wrongUsage(e.getMessage(), e);
    } catch (DecodeException e) {
      throw wrongUsage("BODY must be a JSON object", e);
    }
  }

  private UnsignedRequest request() throws IOException {
    UnsignedRequest request =
        new UnsignedRequest(method.get().toUpperCase(Locale.ROOT), target.get(), body());
    if (!List.of("GET", "POST", "PUT", "DELETE").contains(request.method())) {
      throw wrongUsage("METHOD must be GET, POST, PUT or DELETE");
    }
    // A URL reference that begins with two slashes names another host.
    if (!request.target().matches("/(?!/)[\\w\\-.~%!$&'()*+,;=:@/?]*")) {
      throw wrongUsage("PATH must begin with a single slash, and be percent-encoded");
    }
    if (request.method().equals("GET") && request.body().length > 0) {
      throw wrongUsage("a GET has no body");
    }
    return request;
  }

  private byte[] body() throws IOException {
    Path file = input.get();
    String text = body.get();
    if (file == null) {
      return text == null ? new byte[0] : text.getBytes(UTF_8);
    }
    if (text != null) {
      throw wrongUsage("give either BODY or --input");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BODY_BYTES + 1);
      if (bytes.length > MAX_BODY_BYTES) {
        throw wrongUsage(file + " is larger than any request");
      }
      return bytes;
    }
  }

  private ClientOptions options() {
    URI url =
        Optional.ofNullable(node.get())
            .orElseGet(() -> DefaultNode.of(this, () -> keyFile.account().node()));
    try {
      return ClientOptions.of(url, keyFile.account().key());
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
  }

  private static ChatKind kindOf(BlockingClient link, Hash chat) {
    return link.await(
        link.client().requests().get("/groups/" + chat + "/members?limit=1", JsonFields::kind));
  }

  private UnsignedRequest withSignedOps(UnsignedRequest request, RequestSigner signer, long now) {
    JsonObject all = new JsonObject(new String(request.body(), UTF_8));
    List<JsonObject> ops = JsonFields.objects(all, "ops");
    for (JsonObject op : ops) {
      if (!op.containsKey("sig")) {
        op.put("ts", op.getValue("ts", now));
        Signed signed =
            signer.sign(now, unsigned -> traced(signingString(op, request.chat(), unsigned)));
        op.put("sig", signed.requireSignature().toHex());
      }
    }
    return new UnsignedRequest(
        request.method(), request.target(), all.put("ops", ops).toBuffer().getBytes());
  }

  private static byte[] signingString(JsonObject op, Hash chat, Signed unsigned) {
    // The node's parser requires a signature.
    JsonObject complete = op.copy().put("sig", unsigned.requireSignature().toHex());
    byte[] alone = JsonObject.of("ops", List.of(complete)).toBuffer().getBytes();
    return SigningString.ofRecord(
        OpsBody.read(alone, chat, unsigned.author(), unsigned.origin()).ops().getFirst());
  }

  /// Returns a signing string, and prints it if `--signing-string` is given.
  private byte[] traced(byte[] text) {
    if (printsSigningString.get()) {
      err().println(new String(text, UTF_8));
      err().flush();
    }
    return text;
  }

  private void print(Map<String, String> headers) {
    if (json.get()) {
      out().println(JsonObject.mapFrom(headers).encode());
    } else {
      headers.forEach((name, value) -> out().println(name + ": " + value));
    }
    out().flush();
  }

  private void send(
      BlockingClient link,
      ClientOptions options,
      UnsignedRequest request,
      Map<String, String> headers) {
    BlockingHttp http = new BlockingHttp(options, link.client().requests().nodes());
    byte[] bytes = request.body().length == 0 ? null : request.body();
    HttpTransport.Response response =
        link.await(
            http.send(
                options.nodes().getFirst(), request.method(), request.target(), headers, bytes));
    String text = new String(response.body(), UTF_8);
    // Output may reach a terminal through a pipe too, so escape sequences are never passed on.
    text.lines().map(Printable::jsonLine).forEach(out()::println);
    out().flush();
    if (response.status() / 100 != 2) {
      String hint =
          text.contains("\"stale_timestamp\"")
              ? ": its clock and this machine's differ by more than 30 seconds; set the one that is wrong"
              : "";
      throw new Failure("the node has responded with status " + response.status() + hint);
    }
  }
}
