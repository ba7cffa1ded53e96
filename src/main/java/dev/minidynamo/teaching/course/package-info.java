/**
 * The course "Build your own Dynamo" (docs/course.md). Read it in this order:
 *
 * <ol>
 *   <li>What a student uses: {@code CourseNode}, and {@code CartNode} for step 7. These are the
 *       only public types here, and are released.
 *   <li>The grading: {@code CourseCommand} starts {@code CourseGrader}, which looks for the
 *       shortest {@code CourseCheck} of each {@code CourseStep} that fails, among {@code
 *       CourseScripts} and {@code CourseRandomRuns}.
 *   <li>The student's class: {@code StudentCompiler} compiles it, and all calls of its code go
 *       through {@code StudentCodeInvoker}.
 *   <li>The simulation: {@code CourseActionRunner} runs requests and faults on a {@code
 *       CourseCluster}, which has a {@code CourseNetwork}, and a {@code CourseMachine} for each
 *       node.
 *   <li>The checks of each {@code CoursePromise}: {@code CheckedCourseRequest} and {@code
 *       CourseStoredDataChecker}; in step 7, {@code CheckedCartRequest} and {@code
 *       CourseCartChecker}.
 *   <li>The reports: {@code FailedCourseRunPrinter} describes a failed run in the terminal, and
 *       {@code FailedCourseRunRecorder} for the player of the lessons.
 * </ol>
 *
 * <p>These parts share a package, because they all use {@code CourseNode}, whose method {@code
 * grade} uses them. They use no library, so that {@code target/classes} is their whole class path.
 */
@NullMarked
package dev.minidynamo.teaching.course;

import org.jspecify.annotations.NullMarked;
