package dev.minidynamo.browser;

import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;

/**
 * Removes the {@code toString} that javac generates for each record, and marks as final. Only tests
 * and traces call it, but the compiler for browsers (TeaVM) cannot tell this, and would include it.
 * A record whose text a user sees has a {@code toString} of its own, which stays.
 *
 * <p>It also removes the {@code toString} of {@link Double}, which {@code DecimalText} replaces.
 */
public final class ToStringRemover implements ClassHolderTransformer {

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        MethodHolder toString = type.getMethod(new MethodDescriptor("toString", String.class));
        if (toString != null
                && (isGenerated(type, toString) || type.getName().equals("java.lang.Double"))) {
            type.removeMethod(toString);
        }
    }

    private static boolean isGenerated(ClassHolder type, MethodHolder toString) {
        return toString.hasModifier(ElementModifier.FINAL)
                && type.getName().startsWith("dev.minidynamo.")
                && "java.lang.Record".equals(type.getParent());
    }
}
