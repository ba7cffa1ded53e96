package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.NO_EXCEPTIONS;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The class that is graded.
 *
 * @param announcement the sentence that tells the student which class this is
 */
record StudentClass(Class<?> type, Supplier<CourseNode> factory, String announcement) {

    private static final ScopedValue<List<Class<?>>> CONSTRUCTED = ScopedValue.newInstance();

    /**
     * Chooses the class that a main method passes to the grader, unless that class belongs to
     * another file. If a student copies a file and renames the class, its main method often still
     * names the original class.
     *
     * @param named the classes of the file that the student wants to have graded
     */
    static StudentClass choose(Supplier<CourseNode> factory, List<Class<?>> named) {
        Class<?> made = typeOf(factory);
        Optional<Class<? extends CourseNode>> meant = firstNodeIn(named);
        if (meant.isEmpty() || named.contains(made)) {
            return new StudentClass(made, factory, "Grading the class " + made.getName() + ".");
        }
        return new StudentClass(
                meant.get(),
                constructorOf(meant.get()),
                "Grading the class %s, although its main method names %s."
                        .formatted(meant.get().getName(), made.getName()));
    }

    /**
     * Returns the class of the nodes that a factory makes, by calling it outside a cluster. The
     * constructor of CourseNode then records the class and throws an exception, so the student's
     * constructor does not run. It does not matter whether the factory catches or wraps this
     * exception.
     */
    private static Class<?> typeOf(Supplier<CourseNode> factory) {
        List<Class<?>> constructed = new ArrayList<>();
        try {
            var _ = ScopedValue.where(CONSTRUCTED, constructed).call(factory::get);
        } catch (RuntimeException | Error thrown) {
            if (constructed.isEmpty()) {
                throw thrown;
            }
        }
        if (constructed.isEmpty()) {
            throw NO_EXCEPTIONS.broken("grade needs a way to make new nodes, such as MyNode::new.");
        }
        return constructed.getFirst();
    }

    /** Records the class of a node whose construction was attempted outside a cluster. */
    static void noteConstruction(Class<?> type) {
        if (CONSTRUCTED.isBound()) {
            CONSTRUCTED.get().add(type);
        }
    }

    static Optional<Class<? extends CourseNode>> firstNodeIn(List<Class<?>> classes) {
        return classes.stream()
                .filter(CourseNode.class::isAssignableFrom)
                .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                .findFirst()
                .map(type -> type.asSubclass(CourseNode.class));
    }

    static Supplier<CourseNode> constructorOf(Class<? extends CourseNode> type) {
        Constructor<? extends CourseNode> constructor;
        try {
            constructor = type.getDeclaredConstructor();
        } catch (NoSuchMethodException _) {
            return () -> {
                throw NO_EXCEPTIONS.broken(
                        "%s needs a constructor without parameters, or a main method that passes"
                                + " this class to grade.",
                        type.getName());
            };
        }
        constructor.setAccessible(true);
        return () -> {
            try {
                return constructor.newInstance();
            } catch (ReflectiveOperationException e) {
                throw new UndeclaredThrowableException(e);
            }
        };
    }
}
