/**
 * Blob storage for encrypted attachments, with garbage collection of expired and withdrawn files.
 */
package dev.parley.node.files;
