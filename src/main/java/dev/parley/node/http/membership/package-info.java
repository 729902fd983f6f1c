/** The entrance of a private node, and the endpoints for links, joining and the network. */
package dev.parley.node.http.membership;
