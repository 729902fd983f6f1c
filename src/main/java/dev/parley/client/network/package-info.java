/** Links that let people into groups and networks, and the administration of a private network. */
package dev.parley.client.network;
