package dev.parley.base.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.impl.buffer.VertxByteBufAllocator;
import io.vertx.core.internal.buffer.BufferInternal;

/// Converts between the buffers of Vert.x and those of Netty. The public API of Vert.x would copy
/// them.
public final class Buffers {

  private Buffers() {}

  public static Buffer wrap(ByteBuf bytes) {
    return BufferInternal.buffer(bytes);
  }

  /// Wraps an array without copying: the caller no longer changes it.
  public static Buffer wrap(byte[] bytes) {
    return wrap(Unpooled.wrappedBuffer(bytes));
  }

  /// Returns a Netty view of a buffer, with an independent reader index.
  public static ByteBuf unwrap(Buffer buffer) {
    return ((BufferInternal) buffer).getByteBuf();
  }

  /// Allocates a direct buffer from Vert.x's pool. The caller must release it.
  public static ByteBuf pooledDirect(int capacity) {
    return VertxByteBufAllocator.POOLED_ALLOCATOR.directBuffer(capacity);
  }
}
