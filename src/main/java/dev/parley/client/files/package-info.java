/// Resumable upload and download of encrypted attachments. [FileClient] is the entry point.
@NullMarked
package dev.parley.client.files;

import org.jspecify.annotations.NullMarked;
