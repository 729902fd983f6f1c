/** A node and its client for programs that use RxJava 3. */
package dev.parley.rxjava3;
