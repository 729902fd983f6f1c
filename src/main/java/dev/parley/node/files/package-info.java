/// Blob storage for encrypted attachments, with garbage collection of expired and withdrawn files.
@NullMarked
package dev.parley.node.files;

import org.jspecify.annotations.NullMarked;
