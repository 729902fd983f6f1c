/**
 * RxJava 3 wrappers of the node and the clients. Results are cold: each subscription makes the
 * call.
 */
package dev.parley.rxjava3;
