package dev.parley.libp2p.net;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The status and headers of an HTTP response after which another protocol begins: the answer to
 * {@code CONNECT} or to {@code Upgrade}. No body is read.
 *
 * @param headers by their names in lower case
 */
record ResponseHead(int status, Map<String, String> headers) {

  private static final int MAX_HEAD = 16 << 10;
  private static final Pattern STATUS =
      Pattern.compile("HTTP/1\\.[01] (\\d{3})( .*)?", Pattern.DOTALL);
  private static final byte[] END = {'\r', '\n', '\r', '\n'};

  /** The value of a header; empty if it is missing. */
  String header(String name) {
    return headers.getOrDefault(name, "");
  }

  private static ResponseHead parse(String text) {
    String[] lines = text.split("\r\n", -1);
    Matcher status = STATUS.matcher(lines[0]);
    if (!status.matches()) {
      throw notHttp();
    }
    Map<String, String> headers = new HashMap<>();
    for (int i = 1; i < lines.length; i++) {
      String[] header = lines[i].split(":", 2);
      if (header.length == 2) {
        headers.put(header[0].toLowerCase(Locale.ROOT), header[1].strip());
      }
    }
    return new ResponseHead(Integer.parseInt(status.group(1)), headers);
  }

  private static Libp2pException notHttp() {
    return new Libp2pException(Reason.UNSUPPORTED, "the answer is not HTTP");
  }

  /** Reads one head and leaves the pipeline. The handlers behind it get the bytes that follow. */
  static final class Reader extends ByteToMessageDecoder {

    private final Consumer<ResponseHead> handler;

    Reader(Consumer<ResponseHead> handler) {
      this.handler = handler;
    }

    @Override
    protected void decode(ChannelHandlerContext netty, ByteBuf bytes, List<Object> none) {
      ByteBuf start = bytes.slice(bytes.readerIndex(), Math.min(bytes.readableBytes(), MAX_HEAD));
      if (start.getByte(0) != 'H') {
        throw notHttp();
      }
      int length = ByteBufUtil.indexOf(Unpooled.wrappedBuffer(END), start);
      if (length >= 0) {
        handler.accept(parse(start.toString(0, length, StandardCharsets.ISO_8859_1)));
        bytes.skipBytes(length + END.length);
        netty.pipeline().remove(this);
      } else if (start.readableBytes() == MAX_HEAD) {
        throw new Libp2pException(Reason.VIOLATION, "the headers of the answer are too long");
      }
    }
  }
}
