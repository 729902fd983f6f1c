package dev.parley.node.http.authentication;

/// Decides who may use the node. Every authenticated call passes it before its handler runs.
@FunctionalInterface
public interface AccessControl {

  /// Runs the call's handler, now or later, or rejects the call.
  void enter(AuthenticatedCall call, Runnable handler);
}
