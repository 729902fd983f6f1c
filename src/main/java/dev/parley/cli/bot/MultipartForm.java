package dev.parley.cli.bot;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.HttpPostMultipartRequestDecoder;
import io.netty.handler.codec.http.multipart.InterfaceHttpData;
import io.netty.handler.codec.http.multipart.MemoryAttribute;
import io.netty.handler.codec.http.multipart.MemoryFileUpload;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;

/// A body of type `multipart/form-data`. It is decoded in one piece, since Netty's decoder appends
/// a CR to a value if a chunk ends inside the line break before a boundary.
///
/// @param files by the names of their fields
record MultipartForm(Map<String, String> fields, Map<String, Body.File> files) {

  static MultipartForm parse(String contentType, Buffer body) {
    HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/");
    request.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
    try {
      return decode(request, body);
    } catch (DecoderException | IllegalArgumentException _) {
      throw CallRefused.badRequest("a form needs a boundary, a known charset and valid parts");
    }
  }

  private static MultipartForm decode(HttpRequest request, Buffer body) {
    HttpPostMultipartRequestDecoder decoder =
        new HttpPostMultipartRequestDecoder(new DefaultHttpDataFactory(false), request);
    try {
      decoder.offer(new DefaultLastHttpContent(Unpooled.wrappedBuffer(body.getBytes())));
      MultipartForm form = new MultipartForm(new HashMap<>(), new HashMap<>());
      decoder.getBodyHttpDatas().forEach(form::add);
      return form;
    } finally {
      decoder.destroy();
    }
  }

  private void add(InterfaceHttpData part) {
    if (part instanceof MemoryFileUpload file) {
      files.put(file.getName(), new Body.File(file.getFilename(), Buffer.buffer(file.get())));
    } else if (part instanceof MemoryAttribute field) {
      if (field.length() > Body.MAX_TEXT_BYTES) {
        throw Body.tooLarge();
      }
      fields.put(field.getName(), field.getValue());
    }
  }
}
