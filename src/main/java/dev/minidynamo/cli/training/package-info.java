/** The training run from which Java creates its cache of classes and method profiles. */
@NullMarked
package dev.minidynamo.cli.training;

import org.jspecify.annotations.NullMarked;
