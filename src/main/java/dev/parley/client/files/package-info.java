/**
 * Resumable upload and download of encrypted attachments. {@link FileClient} is the entry point.
 */
package dev.parley.client.files;
