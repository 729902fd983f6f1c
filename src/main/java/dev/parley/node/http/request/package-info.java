/// The table of endpoints, the parsing of parameters, bodies and credentials, and the error codes.
@NullMarked
package dev.parley.node.http.request;

import org.jspecify.annotations.NullMarked;
