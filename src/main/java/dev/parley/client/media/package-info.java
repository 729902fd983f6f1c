/** Reads the format and size of pictures, and removes their metadata. */
package dev.parley.client.media;
