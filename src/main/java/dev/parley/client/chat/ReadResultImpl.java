package dev.parley.client.chat;

import org.jspecify.annotations.Nullable;

/// Implements [ReadResult].
public record ReadResultImpl<T>(T page, @Nullable Throwable failure) implements ReadResult<T> {}
