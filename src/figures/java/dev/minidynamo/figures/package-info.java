/**
 * Measurements of real clusters, which run only on request. Each prints figures, and none asserts
 * an elapsed time.
 */
@NullMarked
package dev.minidynamo.figures;

import org.jspecify.annotations.NullMarked;
