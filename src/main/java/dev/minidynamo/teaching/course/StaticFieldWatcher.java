package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.NO_SHARED_FIELDS;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Notices when a static field of a student's classes changes, or anything that it refers to. All
 * nodes of all runs share such a field, so it would be a way around the network and the disks.
 */
final class StaticFieldWatcher {

    /**
     * The maximum number of values that the checks after each call read in one step, so that large
     * constants cost little time. These checks are needed because a change that is undone later
     * would not be visible at the end of the run.
     */
    private static final int MAX_VALUES_PER_STEP = 500_000;

    private final Class<?> nodeClass;
    private final Map<Field, List<@Nullable Object>> firstContents = new LinkedHashMap<>();
    private long valuesRead;

    /** Initializes the student's classes, and notes what their static fields contain. */
    StaticFieldWatcher(Class<?> nodeClass) {
        this.nodeClass = nodeClass;
        Set<Class<?>> classes = new LinkedHashSet<>();
        collect(nodeClass, classes);
        List<Field> fields =
                classes.stream()
                        .flatMap(type -> fieldsOf(type, true).stream())
                        .filter(field -> !field.isSynthetic() && !isConstant(field))
                        .toList();
        classes.forEach(StaticFieldWatcher::initialize);
        fields.forEach(field -> firstContents.put(field, contentOf(field)));
    }

    private static void initialize(Class<?> type) {
        try {
            Class.forName(type.getName(), true, type.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new UndeclaredThrowableException(e);
        }
    }

    private static boolean isConstant(Field field) {
        return Modifier.isFinal(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
    }

    /** Adds a class, and all classes of the student that its class file names. */
    private void collect(Class<?> type, Set<Class<?>> classes) {
        if (!isStudents(type) || !classes.add(type)) {
            return;
        }
        String path = "/" + type.getName().replace('.', '/') + ".class";
        try (InputStream file = type.getResourceAsStream(path)) {
            if (file == null) {
                return;
            }
            for (PoolEntry entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
                if (entry instanceof ClassEntry used) {
                    String name = used.asInternalName().replace('/', '.');
                    collect(Class.forName(name, false, type.getClassLoader()), classes);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new UndeclaredThrowableException(e);
        }
    }

    /**
     * Whether a class belongs to the student's code. Classes of libraries are loaded from another
     * location than the student's node, and the classes of the grader are recognised by their
     * package.
     */
    private boolean isStudents(Class<?> type) {
        return type.isNestmateOf(nodeClass)
                || (!type.isArray()
                        && type.getProtectionDomain().equals(nodeClass.getProtectionDomain())
                        && !type.getName().startsWith(CourseCheckFailedError.GRADER_PACKAGES));
    }

    void beginStep() {
        valuesRead = 0;
    }

    void checkAfterCall() {
        if (valuesRead < MAX_VALUES_PER_STEP) {
            check();
        }
    }

    void check() {
        firstContents.forEach((field, first) -> {
            List<@Nullable Object> content = contentOf(field);
            valuesRead += content.size();
            if (!content.equals(first)) {
                throw NO_SHARED_FIELDS
                        .broken(
                                "The static field %s.%s changes. Here all nodes run in one program"
                                        + " and share it, but real nodes run on different"
                                        + " computers and share only messages. Keep this in a field"
                                        + " that is not static.",
                                field.getDeclaringClass().getSimpleName(), field.getName())
                        .withoutRepeat();
            }
        });
    }

    /** Returns all plain values that can be reached from a static field. */
    private List<@Nullable Object> contentOf(Field field) {
        List<@Nullable Object> content = new ArrayList<>();
        add(read(field, null), content, Collections.newSetFromMap(new IdentityHashMap<>()));
        return content;
    }

    private void add(@Nullable Object value, List<@Nullable Object> content, Set<Object> seen) {
        if (value == null || isPlain(value)) {
            content.add(value);
        } else if (seen.add(value)) {
            List<?> parts = partsOf(value);
            content.add(parts.size());
            parts.forEach(part -> add(part, content, seen));
        }
    }

    private static boolean isPlain(Object value) {
        return value instanceof String
                || value instanceof Integer
                || value instanceof Long
                || value instanceof Class
                || value instanceof CourseNode;
    }

    private List<?> partsOf(Object value) {
        List<@Nullable Object> parts = new ArrayList<>();
        switch (value) {
            case Collection<?> items -> parts.addAll(items);
            case Map<?, ?> map -> {
                parts.addAll(map.keySet());
                parts.addAll(map.values());
            }
            case AtomicReference<?> reference -> parts.add(reference.get());
            case ThreadLocal<?> local -> parts.add(local.get());
            case Object array when array.getClass().isArray() -> {
                for (int i = 0; i < Array.getLength(array); i++) {
                    parts.add(Array.get(array, i));
                }
            }
            case Object own when isStudents(own.getClass()) -> {
                for (Class<?> type = own.getClass();
                        isStudents(type);
                        type = type.getSuperclass()) {
                    fieldsOf(type, false).forEach(field -> parts.add(read(field, own)));
                }
                if (own instanceof Enum<?> constant) {
                    parts.add(constant.name());
                }
            }
            // The fields of the JDK's classes cannot be read, but the text of a counter or a
            // StringBuilder shows its state.
            default -> parts.add(value.toString());
        }
        return parts;
    }

    private static List<Field> fieldsOf(Class<?> type, boolean statics) {
        List<Field> fields = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) == statics) {
                field.setAccessible(true);
                fields.add(field);
            }
        }
        return fields;
    }

    private static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new UndeclaredThrowableException(e);
        }
    }
}
