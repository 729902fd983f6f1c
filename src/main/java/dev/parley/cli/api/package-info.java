/// `parley api`, which signs and sends any request of the HTTP API.
@NullMarked
package dev.parley.cli.api;

import org.jspecify.annotations.NullMarked;
