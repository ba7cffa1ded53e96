package dev.minidynamo.system.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a test a new {@link SharedCluster}, which no other test uses. It is for a test that needs
 * an empty cluster, or leaves one that healing does not restore.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OwnCluster {}
