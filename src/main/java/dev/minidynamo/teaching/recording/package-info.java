/**
 * Records a simulated cluster for the page that plays it back: the state of the nodes after each
 * event, the messages and requests, and a description of each change in words.
 */
@NullMarked
package dev.minidynamo.teaching.recording;

import org.jspecify.annotations.NullMarked;
