package dev.minidynamo.dashboard.control.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds a record to the fields of a request: those of its query, its form and its JSON body.
 * Spring's {@code @ModelAttribute} reads no JSON, and its {@code @RequestBody} reads only the body.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@interface FormOrJson {}
