/** The routes below {@code /control}, for programs and for the forms of all pages. */
@NullMarked
package dev.minidynamo.dashboard.control.web;

import org.jspecify.annotations.NullMarked;
