/**
 * Resumable upload and download of encrypted attachments. {@link FileClient} is the entry point.
 */
@NullMarked
package dev.parley.client.files;

import org.jspecify.annotations.NullMarked;
