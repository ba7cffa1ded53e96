/**
 * The course "Build your own Dynamo" (docs/course.md). A student extends {@code CourseNode}, and
 * for step 7 implements {@code CartNode}. These are the only public types here, and are released.
 *
 * <p>{@code CourseCommand} compiles the student's file, and all calls of its code go through {@code
 * StudentCodeInvoker}. {@code CourseGrader} looks for the shortest {@code CourseCheck} of each step
 * that fails, among {@code CourseScripts} and {@code CourseRandomRuns}. Most checks run actions on
 * a {@code CourseCluster}, while {@code CheckedCourseRequest} and {@code CourseStoredDataChecker}
 * watch the promises; in step 7, {@code CheckedCartRequest} and {@code CourseCartChecker} do.
 * {@code FailedCourseRunPrinter} describes a failed run in the terminal, and {@code
 * FailedCourseRunRecorder} for the player of the lessons.
 *
 * <p>This package uses no library, so that {@code target/classes} is its whole class path.
 */
@NullMarked
package dev.minidynamo.teaching.course;

import org.jspecify.annotations.NullMarked;
