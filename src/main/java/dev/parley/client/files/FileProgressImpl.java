package dev.parley.client.files;

import org.jspecify.annotations.NullMarked;

/** Implements {@link FileProgress}. */
@NullMarked
record FileProgressImpl(Stage stage, long done, long total) implements FileProgress {}
