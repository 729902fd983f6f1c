package dev.parley.base.netty;

import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.impl.buffer.VertxByteBufAllocator;
import io.vertx.core.internal.buffer.BufferInternal;

/** Converts between the buffers of Vert.x and those of Netty, without a copy. */
public final class Buffers {

  private Buffers() {}

  public static Buffer wrap(ByteBuf bytes) {
    return BufferInternal.buffer(bytes);
  }

  /** The bytes of a buffer, with a read position of their own. */
  public static ByteBuf unwrap(Buffer buffer) {
    return ((BufferInternal) buffer).getByteBuf();
  }

  /** Memory outside the heap, from the pool of Vert.x. The caller must release it. */
  public static ByteBuf pooledDirect(int capacity) {
    return VertxByteBufAllocator.POOLED_ALLOCATOR.directBuffer(capacity);
  }
}
