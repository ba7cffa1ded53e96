/** {@code LessonsProgram} puts together a server that has only the lessons. */
@NullMarked
package dev.minidynamo.app.lessons;

import org.jspecify.annotations.NullMarked;
