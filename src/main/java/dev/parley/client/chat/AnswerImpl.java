package dev.parley.client.chat;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Implements {@link Answer}. */
@NullMarked
public record AnswerImpl<T>(T page, @Nullable Throwable failure) implements Answer<T> {}
