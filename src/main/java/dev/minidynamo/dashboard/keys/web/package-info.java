/** The controllers of the page Keys. */
@NullMarked
package dev.minidynamo.dashboard.keys.web;

import org.jspecify.annotations.NullMarked;
