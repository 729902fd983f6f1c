/// Reads the format and size of pictures, and removes their metadata.
@NullMarked
package dev.parley.client.media;

import org.jspecify.annotations.NullMarked;
