/** Invite links, and the administration of a private network. */
package dev.parley.client.network;
