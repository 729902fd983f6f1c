package dev.parley.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a field that is assigned after construction, but before its first use. NullAway treats the
/// field as non-null, and does not check that order. A field that is compared with null is
/// `Nullable` instead.
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.FIELD)
public @interface LateInit {}
