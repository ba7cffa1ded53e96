package dev.minidynamo.browser;

import org.teavm.extension.spi.reflection.SimpleReflectionPolicy;

/**
 * Tells the compiler (TeaVM) to keep the fields of recordings, which {@link RecordJsonWriter} reads
 * by reflection.
 */
public final class RecordReflectionPolicy extends SimpleReflectionPolicy {

    @Override
    protected void setup() {
        selectPackage("dev.minidynamo.teaching").reflectableFields(INSTANCE::test);
        selectPackage("dev.minidynamo.teaching.exercises").reflectableFields(INSTANCE::test);
        selectPackage("dev.minidynamo.teaching.lessons").reflectableFields(INSTANCE::test);
        selectPackage("dev.minidynamo.teaching.recording").reflectableFields(INSTANCE::test);
    }
}
