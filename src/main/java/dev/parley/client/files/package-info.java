/** Sends and fetches the files of messages, piece by piece. {@link FileClient} is the entry. */
package dev.parley.client.files;
