/** Request-response protocols with length-prefixed messages. */
package dev.parley.libp2p.request;
